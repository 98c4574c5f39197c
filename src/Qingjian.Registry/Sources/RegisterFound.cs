using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>Opens the file of a source that a survey or a sighting found. What was not seen on site stays empty until somebody fills it in.</summary>
[StoredName("RegisterFound", Title = "为排查发现的污染源建档")]
internal sealed class RegisterFound(RegistryDb db, LiveSignals live) : IHear<SourceFound>
{
    public async Task Hear(SourceFound fact, CancellationToken ct)
    {
        db.Enterprises.Add(
            new Enterprise
            {
                Id = fact.Id,
                Kind = fact.Kind,
                Name = fact.Name,
                Division = fact.Division,
                Industry = "",
                Address = fact.Address ?? "",
                CreditCode = fact.CreditCode,
                CreditCodeUnknown = fact.CreditCodeUnknown,
                LegalName = fact.LegalName ?? "",
                LegalRepresentative = fact.LegalRepresentative ?? "",
                Longitude = fact.Longitude,
                Latitude = fact.Latitude,
                Datum = Datum.Cgcs2000,
                Note = fact.Note,
                CreatedAt = db.Now,
            }
        );
        await db.Commit(new AuditRecord("source.register", "source", fact.Id, $"排查发现，登记{fact.Name}").Tell(new SourceChanged(fact.Id, null, null)), ct);
        live.Raise("sources");
    }
}
