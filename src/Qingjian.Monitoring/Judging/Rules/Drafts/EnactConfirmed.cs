using Qingjian.Judgement;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>Keeps a law file that two people answer for as a draft that is in force, from where every program takes it.</summary>
[StoredName("EnactConfirmed", Title = "启用已确认的规则文件")]
internal sealed class EnactConfirmed(ILawInForce law, Workflow<RuleDraft> workflow, EnactedDrafts enacted, LiveSignals live) : IHear<LawFileConfirmed>
{
    public async Task Hear(LawFileConfirmed fact, CancellationToken ct)
    {
        await enacted.Renew(ct);
        // A faulty file among those in force would keep every program from starting.
        if (!law.With(new LawFile(fact.Path, Encoding.UTF8.GetBytes(fact.Text))).Try(out var book, out var why))
            throw new InvalidDataException(why.Message);
        var rule = book.Rules.Single(each => each.Path == fact.Path);
        var draft = new RuleDraft
        {
            Id = NewId.Make(),
            Kind = rule.Kind,
            Title = rule.Title,
            Document = rule.Document,
            InForceFrom = rule.InForceFrom,
            Path = rule.Path,
            Text = fact.Text,
            Sha256 = rule.Digest,
            Reason = fact.Drafted.Reason,
            State = DraftState.Enacted,
            DraftedBy = fact.Drafted.PersonId,
            DraftedByName = fact.Drafted.Name,
            DraftedAt = fact.Drafted.At,
            EndedBy = fact.Confirmed.PersonId,
            EndedByName = fact.Confirmed.Name,
            EndedAt = fact.Confirmed.At,
            EndReason = fact.Confirmed.Reason,
        };
        var work = workflow.BeginCreate(draft, "enact", $"经{fact.Confirmed.Name}确认，施行", ct).WithReason(draft.EndReason).AttachDigest(draft.Sha256);
        await workflow.Commit(draft, work.AddEvidenceDetail(new { draft.Path, draft.Text }));
        await enacted.Changed(CancellationToken.None);
        live.Raise("rules");
    }
}
