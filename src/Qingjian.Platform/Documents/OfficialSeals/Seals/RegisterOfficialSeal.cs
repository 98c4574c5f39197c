using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>登记印章.</summary>
internal sealed class RegisterOfficialSeal(PlatformDb db, IOfficials officials, ISuperiors superiors, PaperReaders readers, OfficialSealForm form)
{
    internal sealed record Request(string AgencyId, OfficialSealFields Seal);

    internal sealed record Registered(string Id);

    /// <summary>An agency whose seal the caller may register.</summary>
    /// <param name="Division">Where that seal would be used.</param>
    /// <param name="People">Who may keep it or approve its use.</param>
    internal sealed record Choice(string Id, string Name, string Division, IReadOnlyList<NamedOfficial> People);

    public async Task<List<Choice>> ListChoices(CancellationToken ct)
    {
        // A county that runs the program by itself issues papers in the name of its city's bureau, and has nobody above it here.
        var (ownDivision, hasNoSuperior) = (db.Caller.DivisionCode, !await superiors.HasHolder(Role.BureauLeader, ct));
        var choices = new List<Choice>();
        foreach (var agency in await officials.ListAgencies(ct))
        {
            var division =
                agency.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal) ? agency.Division
                : hasNoSuperior && ownDivision.StartsWith(DivisionScope.Prefix(agency.Division), StringComparison.Ordinal) ? ownDivision
                : null;
            if (division is not null)
                choices.Add(new(agency.Id, agency.Name, division, await readers.ListInDivision(division, ct)));
        }
        return choices;
    }

    public async Task<Outcome<Registered>> Handle(Request request, Workflow<OfficialSeal> workflow, CancellationToken ct)
    {
        if ((await ListChoices(ct)).Find(each => each.Id == request.AgencyId) is not { } agency)
            return Refusal.OfField("no-agency", "agencyId", "请选择本机关。上级机关的印章由上级机关的负责人登记。");
        var seal = new OfficialSeal
        {
            Id = NewId.Make(),
            Division = agency.Division,
            AgencyName = agency.Name,
            MadeAt = db.Now,
        };
        if (await form.Fill(seal, request.Seal, ct) is { } why)
            return why;
        await db.LockDivision(seal.Division, ct);
        if (
            await workflow.All.AnyAsync(
                each => each.AgencyName == agency.Name && each.Division == agency.Division && each.State != OfficialSealState.Retired,
                ct
            )
        )
        {
            await db.DiscardChanges();
            return Refusal.OfField("seal-exists", "agencyId", $"{agency.Name}已有一枚电子印章。请修改现有印章，或注销后再登记。");
        }
        await workflow.Commit(
            seal,
            workflow
                .BeginCreate(seal, "register", $"登记：{OfficialSealForm.DescribePeople(seal)}", ct)
                .AddEvidenceDetail(OfficialSealForm.BuildEvidenceDetail(seal))
        );
        return new Registered(seal.Id);
    }
}
