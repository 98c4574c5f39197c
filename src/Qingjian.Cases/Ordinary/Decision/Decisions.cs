using Qingjian.Cases.Ordinary.Interviews;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Matters.Contract;

namespace Qingjian.Cases.Ordinary;

/// <summary>Answers the publication desk.</summary>
internal sealed class Decisions(MattersDb db, Workflow<Case> workflow, Rulebook book, IStandIns standIns) : IDecisions
{
    public async Task<DecisionText?> Find(string caseId, CancellationToken ct)
    {
        var file = await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(c => c.Id == caseId, ct) ?? await standIns.Find(caseId, ct);
        if (file is not { Decision: { } decision })
            return null;
        var organisation = file.Party.Kind == PartyKind.Organisation;
        // What was pardoned is no part of the penalty, and so not of what is published of it.
        var punished = file.Punished(decision.Penalty);
        var facts = CaseViolations.FactsOf(punished);
        var law = file.Law is null ? "" : $"违反{CaseText.Violated(punished)}；依据{CaseText.Basis(punished, decision.Penalty.OtherBasis)}";
        return new DecisionText(
            file.Id,
            decision.PaperId,
            decision.Number,
            file.Title,
            organisation,
            file.Party.Name,
            organisation ? file.Party.CreditCode : null,
            organisation ? file.Party.LegalRepresentative : null,
            WithoutHome(file.Party, file.Party.Post is { } post ? Answered(file.Party.Name, post, facts) : facts),
            WithoutHome(file.Party, string.Join('；', punished.Select(one => one.Place).Distinct())),
            string.Join('；', punished.Select(one => one.CauseName).Distinct()),
            law,
            CaseText.PenaltyLine(decision.Penalty),
            decision.Penalty.Fine,
            file.Agency.Name,
            decision.On,
            file.Division,
            await Others(file, ct)
        )
        {
            EnterpriseId = file.EnterpriseId,
            CauseCodes = [.. punished.Select(one => one.CauseCode)],
            Kinds = [.. Kinds(decision.Penalty)],
            Licence = decision.Penalty.Licence,
            Confiscated = decision.Penalty.Confiscated,
            Changes = file.FirstDecision() is { } first && first.PaperId != decision.PaperId ? new(first.Number, first.On) : null,
            OnTheSpot = file.OnTheSpot,
            AgencyId = file.Agency.Id,
            AgencyDivision = file.Agency.Division,
            IsIndividualBusiness = file.Party.Form == PartyForm.IndividualBusiness,
            RepresentativeWord = file.Party.Form is null ? "法定代表人" : file.Party.Words().Representative,
            OtherOrganisations = file.Party.Post is { } employed ? [employed.Firm] : [],
        };
    }

    /// <summary>The facts in the publication of a responsible person. They were worded for the firm, and here 当事人 would be he.</summary>
    public static string Answered(string name, PartyPost post, string facts) =>
        $"{name}任{post.Firm}{post.Position}，对该单位的下列行为负有责任：{facts.Replace("当事人", "该单位", StringComparison.Ordinal)}";

    // A farm is often the farmer's home, which is never published (办法30 art 64).
    private static string WithoutHome(Party party, string text) =>
        party is { Form: PartyForm.NaturalPerson, Address.Length: > 0 } ? text.Replace(party.Address, "当事人住处", StringComparison.Ordinal) : text;

    private static IEnumerable<string> Kinds(Penalty penalty)
    {
        if (penalty.Warning)
            yield return PenaltyKinds.Warning;
        if (penalty.Fine is not null)
            yield return "罚款";
        foreach (var other in penalty.Other)
            yield return other;
    }

    public async Task NotePublished(string caseId, DateOnly? publishedOn, string byName, CancellationToken ct)
    {
        if (await db.Set<Case>().SingleOrDefaultAsync(c => c.Id == caseId, ct) is not { } file || file.PublishedOn == publishedOn)
            return;
        file.PublishedOn = publishedOn;
        var work = workflow.BeginChange(file, "published", $"{(publishedOn is null ? "决定书撤回公开" : "决定书已公开")}（{byName}{Late(file)}）", ct);
        work.Act.Enter("publish", new { caseId, publishedOn });
        await workflow.Commit(file, work);
    }

    private string Late(Case file) =>
        file is { PublishedOn: { } on, Decision: { } decision }
        && book.Deadlines.Compute(new DeadlineRequest("disclosure", decision.On)) is DeadlineAnswer.Known(var limit)
        && on > limit.End
            ? $"，逾期{on.DayNumber - limit.End.DayNumber}日"
            : "";

    // Everybody the file knows by name who is neither the party nor its representative.
    private async Task<IReadOnlyList<string>> Others(Case file, CancellationToken ct)
    {
        var names = new List<string>();
        names.AddRange(file.Roles.Select(r => r.Name));
        names.AddRange(file.Linked.Select(other => other.Name));
        if (file.Hearing is { } hearing)
            names.AddRange([hearing.ChairName, hearing.RecorderName]);
        names.AddRange(file.Defence?.Agents.Select(agent => agent.Name) ?? []);
        if (file.Defence?.StatedByName is { } stated)
            names.Add(stated);
        foreach (var record in await db.Inspections.AsNoTracking().Where(i => i.ThreadId == file.ThreadId).ToListAsync(ct))
        {
            names.AddRange(record.Crew.Select(c => c.Name));
            names.Add(record.Content.SiteContact);
            names.AddRange(record.Content.Interviews.Select(i => i.Person));
            names.AddRange(record.Signatures.Select(s => s.Name));
            names.AddRange(record.Signatures.Select(s => s.Witness ?? ""));
        }
        names.AddRange((await db.Set<CaseInterview>().AsNoTracking().Where(each => each.CaseId == file.Id).ToListAsync(ct)).Select(each => each.Text.Person));
        names.AddRange(await db.Set<CaseEvidence>().AsNoTracking().Where(e => e.CaseId == file.Id).Select(e => e.AddedByName).ToListAsync(ct));
        return [.. names.Select(n => n.Trim()).Where(n => n.Length >= 2 && n != file.Party.Name && n != file.Party.LegalRepresentative).Distinct()];
    }
}
