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
    private static readonly DateOnly Since = new(2020, 1, 1);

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

        var bodies = city.Organisations.ToDictionary(o => o.Key, Body);
        registry.Organisations.AddRange(bodies.Values);
        foreach (var division in bodies.Values.Select(body => body.Division).Distinct())
            NumberBook.BeginAtOne(registry, division);
        var firms = city.Enterprises.ToDictionary(e => e.Key, Firm);
        foreach (var (at, firm) in firms.Values.Index())
            Describe(firm, at + 1, city);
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
        var people = city.People.ToDictionary(p => p.Key, p => Human(p, bodies));
        // The city's data are dated before the installation, so its files can be read as of past days.
        foreach (var row in registry.ChangeTracker.Entries<IKeepsHistory>())
            row.Entity.Since = BeijingTime.StartOf(Since);
        await registry.Commit(new AuditRecord("demo.seed", "city", city.Division, "建立演示城市的单位、人员和污染源"), ct);

        foreach (var human in city.People.Where(p => p.Account is not null))
            await Account(human, people[human.Key], bodies, firms, city, ct);
        await signIn.Commit(new AuditRecord("demo.accounts", "city", city.Division, "建立演示账号"), ct);
        await stations.Reload(ct);
        return city.Division;
    }

    private Organisation Body(CityFile.Body o) =>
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

    private string Human(CityFile.Human human, Dictionary<string, Organisation> bodies)
    {
        var id = NewId.Make();
        if (human.Organisation is not { } key)
            return id;
        var body = bodies[key];
        registry.People.Add(
            new Person
            {
                Id = id,
                Division = body.Division,
                OrganisationId = body.Id,
                Name = human.Name,
                JobTitle = human.JobTitle,
                LegalStanding = human.LegalCertificate is null ? null : LegalStanding.Certified,
                LegalProof = human.LegalCertificate,
                Phone = body.Phone,
            }
        );
        if (human.Certificate is { } paper)
            registry.Certificates.Add(
                new Certificate
                {
                    Id = NewId.Make(),
                    PersonId = id,
                    Number = paper.Number,
                    Issuer = "演示省人民政府",
                    Area = body.Division,
                    ValidFrom = paper.From,
                    ValidTo = paper.LastDay(BeijingTime.DayOf(now)),
                }
            );
        return id;
    }

    private void Describe(Enterprise firm, int number, CityFile city)
    {
        foreach (var said in city.Entries[""].Concat(city.Entries.GetValueOrDefault(firm.Industry, [])))
        {
            var kind = law.Now.Find(said.Kind)!;
            var form = new EntryForm(said.Kind, said.Answers.ToDictionary(answer => answer.Key, answer => (string?)Filled(answer.Value)), said.Origin, Since);
            List<Refusal> faults = [];
            var entry = EntryActions.Make(firm.Id, firm.Division, kind, form, form.Read(kind, faults), Caller.System);
            if (faults.Join() is { } refusal)
                throw new InvalidDataException($"{firm.Name}, {kind.Name}: {refusal.Message}");
            registry.Entries.Add(entry);
        }

        string Filled(string text) =>
            text.Replace("{name}", firm.Name, StringComparison.Ordinal)
                .Replace("{permitNo}", firm.PermitNo, StringComparison.Ordinal)
                .Replace("{division}", firm.Division, StringComparison.Ordinal)
                .Replace("{county}", divisions.Find(firm.Division)!.Name, StringComparison.Ordinal)
                .Replace("{n}", $"{number:000}", StringComparison.Ordinal);
    }

    private Enterprise Firm(CityFile.Firm firm)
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
            CreatedAt = BeijingTime.StartOf(Since),
        };
        registry.Enterprises.Add(enterprise);
        foreach (var mouth in firm.Outlets)
            Outlet(enterprise, mouth);
        if (firm.Electricity is { Logger: var logger })
            Beside(enterprise, logger, "用电数采仪", Vocabulary.Medium.Air, ProtocolEdition.Edition2025);
        if (firm.Inlet is { Logger: var inlet })
            Beside(enterprise, inlet, "进水口数采仪", Vocabulary.Medium.Water, ProtocolEdition.Edition2017);
        return enterprise;
    }

    // Adds a logger that reports for no outlet; its data are read by the modules that name it.
    private void Beside(Enterprise firm, CityFile.Logger logger, string name, Vocabulary.Medium medium, ProtocolEdition edition) =>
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

    private void Outlet(Enterprise firm, CityFile.Mouth mouth)
    {
        var outlet = new Outlet
        {
            Id = NewId.Make(),
            EnterpriseId = firm.Id,
            Division = firm.Division,
            Code = mouth.Code,
            Name = mouth.Name,
            Medium = mouth.Medium,
            ReferenceOxygen = mouth.ReferenceOxygen,
            BuiltOn = mouth.BuiltOn,
            Longitude = mouth.Lon,
            Latitude = mouth.Lat,
            Datum = Datum.Cgcs2000,
        };
        registry.Outlets.Add(outlet);
        registry.Standards.Add(
            new OutletStandard
            {
                Id = NewId.Make(),
                OutletId = outlet.Id,
                StandardNo = mouth.Standard.No,
                Category = mouth.Standard.Category,
                Units = mouth.Standard.Units,
                From = mouth.BuiltOn,
            }
        );
        foreach (var (factor, order) in mouth.Factors.Select((f, i) => (f, i)))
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
            Mn = mouth.Monitor.Mn,
            Name = $"{mouth.Name}数采仪",
            SealedPassword = secrets.Seal(mouth.Monitor.Password),
            Medium = mouth.Medium,
            SystemType = mouth.Monitor.SystemType,
            RtdInterval = mouth.Monitor.RtdInterval,
            MinInterval = mouth.Monitor.MinInterval,
            Edition = mouth.Monitor.Edition switch
            {
                "2005" => ProtocolEdition.Edition2005,
                "2017" => ProtocolEdition.Edition2017,
                "2025" => ProtocolEdition.Edition2025,
                _ => ProtocolEdition.Auto,
            },
            Maker = mouth.Monitor.Maker,
            Model = mouth.Monitor.Model,
        };
        registry.Monitors.Add(monitor);
        registry.Bindings.Add(
            new Binding
            {
                Id = NewId.Make(),
                MonitorId = monitor.Id,
                OutletId = outlet.Id,
                From = Since,
            }
        );
    }

    private async Task Account(
        CityFile.Human human,
        string person,
        Dictionary<string, Organisation> bodies,
        Dictionary<string, Enterprise> firms,
        CityFile city,
        CancellationToken ct
    )
    {
        if (!(await accounts.Create(human.Account!, DemoAccounts.Password, person, human.Name)).Try(out _, out var why))
            throw new InvalidDataException(why.Message);
        foreach (var (seat, order) in human.Posts.Select((s, i) => (s, i)))
        {
            var body = seat.Organisation is { } key ? bodies[key] : null;
            var given = await accounts.Give(
                new Post
                {
                    Id = NewId.Make(),
                    PersonId = person,
                    Title = seat.Title,
                    Role = seat.Role,
                    OrganisationId = body?.Id,
                    OrganisationName = body?.Name ?? seat.Title,
                    Division = seat.Division,
                    DivisionName = seat.Division == city.Division ? "演示市" : divisions.Find(seat.Division)?.Name ?? seat.Division,
                    EnterpriseId = seat.Enterprise is { } firm ? firms[firm].Id : null,
                    Since = Since.AddDays(order),
                },
                ct
            );
            if (!given.Try(out _, out why))
                throw new InvalidDataException(why.Message);
        }
    }
}
