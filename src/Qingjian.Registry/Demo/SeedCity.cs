using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Entries;
using Qingjian.Registry.Law;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Places;
using Qingjian.Registry.Rivers;
using Qingjian.Registry.Sources;
using Monitor = Qingjian.Registry.Sources.Monitor;

namespace Qingjian.Registry.Demo;

/// <summary>Seeds an empty installation with the invented demo city: organisations, people with accounts and certificates, sources. Does nothing in an
/// installation that has any of these.</summary>
internal sealed class SeedCity(
    RegistryDb registry,
    SignInDb signIn,
    Accounts accounts,
    Divisions divisions,
    SecretBox secrets,
    IStations stations,
    EntryLaw law,
    DateTimeOffset now
)
{
    private static readonly DateOnly SeedStart = new(2020, 1, 1);

    public static async Task Run(IServiceProvider services, string file, DateTimeOffset? present, CancellationToken ct)
    {
        await using var scope = services.AsSystem();
        var now = present ?? services.GetRequiredService<TimeProvider>().GetUtcNow();
        if (await ActivatorUtilities.CreateInstance<SeedCity>(scope.ServiceProvider, now).Seed(file, ct) is { } city)
            await ActivatorUtilities.CreateInstance<SeedRecords>(scope.ServiceProvider, now).Seed(city, played: present is not null, ct);
    }

    /// <returns>Division of the city that was created; null in an installation that is not empty.</returns>
    private async Task<string?> Seed(string file, CancellationToken ct)
    {
        if (await signIn.Accounts.AnyAsync(ct) || await registry.Enterprises.AnyAsync(ct))
            // The demo lists all accounts on its sign-in page, and adds invented records.
            return await registry.Enterprises.AnyAsync(firm => firm.Name.StartsWith("演示") && firm.Division.StartsWith("6110"), ct)
                ? null
                : throw new UnfitStoreException("这个数据目录里是本单位的数据，不能用来演示。请去掉 Demo:Enabled，或者换一个空的数据目录。");
        var city = JsonSerializer.Deserialize<CityFile>(await File.ReadAllTextAsync(file, ct), StoredJson.Options)
            ?? throw new InvalidDataException($"{file} holds no city.");

        var organisations = city.Organisations.ToDictionary(o => o.Key, BuildOrganisation);
        registry.Organisations.AddRange(organisations.Values);
        foreach (var division in organisations.Values.Select(organisation => organisation.Division).Distinct())
            NumberBook.BeginAtOne(registry, division);
        var firms = city.Enterprises.ToDictionary(e => e.Key, AddEnterprise);
        foreach (var (at, firm) in firms.Values.Index())
            AddEntries(firm, at + 1, city);
        registry.RiverReaches.AddRange(
            city.Rivers.Select(reach => new RiverReach
            {
                Id = NewId.Make(),
                Code = reach.Code,
                Water = reach.Water,
                Next = reach.Next,
                Line = reach.Line,
            })
        );
        var people = city.People.ToDictionary(p => p.Key, p => AddPerson(p, organisations));
        // The city's data are dated before the installation, so its files can be read as of past days.
        foreach (var row in registry.ChangeTracker.Entries<IKeepsHistory>())
            row.Entity.Since = BeijingTime.StartOf(SeedStart);
        await registry.Commit(new AuditRecord("demo.seed", "city", city.Division, "建立演示城市的单位、人员和污染源"), ct);

        foreach (var personData in city.People.Where(p => p.Account is not null))
            await CreateAccount(personData, people[personData.Key], organisations, firms, city, ct);
        await signIn.Commit(new AuditRecord("demo.accounts", "city", city.Division, "建立演示账号"), ct);
        await stations.Reload(ct);
        return city.Division;
    }

    private Organisation BuildOrganisation(CityFile.OrganisationData o) =>
        new()
        {
            Id = NewId.Make(),
            Division = o.Division,
            Kind = o.Kind,
            Name = o.Name,
            ShortName = o.ShortName,
            DocumentPrefix = o.DocumentPrefix,
            Address = o.Address,
            Phone = o.Phone,
            ReviewBody = o.ReviewBody,
            Court = o.Court,
            Bank = o.Bank,
        };

    private string AddPerson(CityFile.PersonData personData, Dictionary<string, Organisation> organisations)
    {
        var id = NewId.Make();
        if (personData.Organisation is not { } key)
            return id;
        var organisation = organisations[key];
        registry.People.Add(
            new Person
            {
                Id = id,
                Division = organisation.Division,
                OrganisationId = organisation.Id,
                Name = personData.Name,
                JobTitle = personData.JobTitle,
                LegalStanding = personData.LegalCertificate is null ? null : LegalStanding.Certified,
                LegalProof = personData.LegalCertificate,
                Phone = organisation.Phone,
            }
        );
        if (personData.Certificate is { } certificateData)
            registry.Certificates.Add(
                new Certificate
                {
                    Id = NewId.Make(),
                    PersonId = id,
                    Number = certificateData.Number,
                    Issuer = "演示省人民政府",
                    Area = organisation.Division,
                    ValidFrom = certificateData.From,
                    ValidTo = certificateData.LastDay(BeijingTime.DayOf(now)),
                }
            );
        return id;
    }

    private void AddEntries(Enterprise firm, int number, CityFile city)
    {
        var permitFrom = new DateOnly(2023, 7, 1).AddDays(5 * number);
        foreach (var entryData in city.Entries[""].Concat(city.Entries.GetValueOrDefault(firm.Industry, [])))
        {
            var kind = law.Now.Find(entryData.Kind)!;
            var form = new EntryForm(
                entryData.Kind,
                entryData.Answers.ToDictionary(answer => answer.Key, answer => (string?)FillPlaceholders(answer.Value)),
                entryData.Origin,
                SeedStart
            );
            List<Refusal> faults = [];
            var entry = EntryActions.CreateEntry(firm.Id, firm.Division, kind, form, form.Read(kind, faults), Caller.System);
            if (faults.Join() is { } refusal)
                throw new InvalidDataException($"{firm.Name}, {kind.Name}: {refusal.Message}");
            registry.Entries.Add(entry);
        }

        string FillPlaceholders(string text) =>
            text.Replace("{name}", firm.Name, StringComparison.Ordinal)
                .Replace("{permitNo}", firm.PermitNo, StringComparison.Ordinal)
                .Replace("{permitFrom}", $"{permitFrom:O}", StringComparison.Ordinal)
                .Replace("{permitTo}", $"{permitFrom.AddYears(5).AddDays(-1):O}", StringComparison.Ordinal)
                .Replace("{division}", firm.Division, StringComparison.Ordinal)
                .Replace("{county}", divisions.Find(firm.Division)!.Name, StringComparison.Ordinal)
                .Replace("{n}", $"{number:000}", StringComparison.Ordinal);
    }

    private Enterprise AddEnterprise(CityFile.Firm firm)
    {
        var enterprise = new Enterprise
        {
            Id = NewId.Make(),
            Name = firm.Name,
            CreditCode = firm.CreditCode,
            PermitNo = firm.PermitNo,
            Division = firm.Division,
            Industry = firm.Industry,
            Address = firm.Address,
            LegalRepresentative = firm.LegalRepresentative,
            ContactName = firm.ContactName,
            ContactPhone = firm.ContactPhone,
            Longitude = firm.Lon,
            Latitude = firm.Lat,
            Datum = Datum.Cgcs2000,
            Tags = [.. firm.Tags, "演示"],
            CreatedAt = BeijingTime.StartOf(SeedStart),
        };
        registry.Enterprises.Add(enterprise);
        foreach (var outletData in firm.Outlets)
            AddOutlet(enterprise, outletData);
        if (firm.Electricity is { Logger: var logger })
            AddUnboundLogger(enterprise, logger, "用电数采仪", Vocabulary.Medium.Air, ProtocolEdition.Edition2025);
        if (firm.Inlet is { Logger: var inlet })
            AddUnboundLogger(enterprise, inlet, "进水口数采仪", Vocabulary.Medium.Water, ProtocolEdition.Edition2017);
        return enterprise;
    }

    // Adds a logger that reports for no outlet; its data are read by the modules that name it.
    private void AddUnboundLogger(Enterprise firm, CityFile.Logger logger, string name, Vocabulary.Medium medium, ProtocolEdition edition) =>
        registry.Monitors.Add(
            new Monitor
            {
                Id = NewId.Make(),
                EnterpriseId = firm.Id,
                Division = firm.Division,
                Mn = logger.Mn,
                Name = name,
                SealedPassword = secrets.Seal(logger.Password),
                Medium = medium,
                SystemType = logger.SystemType,
                RtdInterval = logger.RtdInterval,
                MinInterval = logger.MinInterval,
                Edition = edition,
                Maker = logger.Maker,
                Model = logger.Model,
            }
        );

    private void AddOutlet(Enterprise firm, CityFile.OutletData outletData)
    {
        var outlet = new Outlet
        {
            Id = NewId.Make(),
            EnterpriseId = firm.Id,
            Division = firm.Division,
            Code = outletData.Code,
            Name = outletData.Name,
            Medium = outletData.Medium,
            ReferenceOxygen = outletData.ReferenceOxygen,
            BuiltOn = outletData.BuiltOn,
            Longitude = outletData.Lon,
            Latitude = outletData.Lat,
            Datum = Datum.Cgcs2000,
        };
        registry.Outlets.Add(outlet);
        registry.Standards.Add(
            new OutletStandard
            {
                Id = NewId.Make(),
                OutletId = outlet.Id,
                StandardNo = outletData.Standard.No,
                Category = outletData.Standard.Category,
                Units = outletData.Standard.Units,
                From = outletData.BuiltOn,
            }
        );
        foreach (var (factor, order) in outletData.Factors.Select((f, i) => (f, i)))
            registry.Factors.Add(
                new Factor
                {
                    Id = NewId.Make(),
                    OutletId = outlet.Id,
                    Code = factor.Code,
                    Unit = factor.Unit,
                    Decimals = factor.Decimals,
                    YearlyTonnes = factor.YearlyTonnes,
                    Order = order,
                }
            );
        var monitor = new Monitor
        {
            Id = NewId.Make(),
            EnterpriseId = firm.Id,
            Division = firm.Division,
            Mn = outletData.Monitor.Mn,
            Name = $"{outletData.Name}数采仪",
            SealedPassword = secrets.Seal(outletData.Monitor.Password),
            Medium = outletData.Medium,
            SystemType = outletData.Monitor.SystemType,
            RtdInterval = outletData.Monitor.RtdInterval,
            MinInterval = outletData.Monitor.MinInterval,
            Edition = outletData.Monitor.Edition switch
            {
                "2005" => ProtocolEdition.Edition2005,
                "2017" => ProtocolEdition.Edition2017,
                "2025" => ProtocolEdition.Edition2025,
                _ => ProtocolEdition.Auto,
            },
            Maker = outletData.Monitor.Maker,
            Model = outletData.Monitor.Model,
        };
        registry.Monitors.Add(monitor);
        registry.Bindings.Add(
            new Binding
            {
                Id = NewId.Make(),
                MonitorId = monitor.Id,
                OutletId = outlet.Id,
                From = SeedStart,
            }
        );
    }

    private async Task CreateAccount(
        CityFile.PersonData personData,
        string person,
        Dictionary<string, Organisation> organisations,
        Dictionary<string, Enterprise> firms,
        CityFile city,
        CancellationToken ct
    )
    {
        if (!(await accounts.Create(personData.Account!, DemoAccounts.Password, person, personData.Name)).Try(out _, out var why))
            throw new InvalidDataException(why.Message);
        foreach (var (postData, order) in personData.Posts.Select((s, i) => (s, i)))
        {
            var organisation = postData.Organisation is { } key ? organisations[key] : null;
            var given = await accounts.GivePost(
                new Post
                {
                    Id = NewId.Make(),
                    PersonId = person,
                    Title = postData.Title,
                    Role = postData.Role,
                    OrganisationId = organisation?.Id,
                    OrganisationName = organisation?.Name ?? postData.Title,
                    Division = postData.Division,
                    DivisionName = postData.Division == city.Division ? "演示市" : divisions.Find(postData.Division)?.Name ?? postData.Division,
                    EnterpriseId = postData.Enterprise is { } firm ? firms[firm].Id : null,
                    Since = SeedStart.AddDays(order),
                },
                ct
            );
            if (!given.Try(out _, out why))
                throw new InvalidDataException(why.Message);
        }
    }
}
