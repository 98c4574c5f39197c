using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>Stores a law file that two people are responsible for as an enacted draft, from which every program loads it.</summary>
[StoredName("EnactConfirmed", Title = "启用已确认的规则文件")]
internal sealed class EnactConfirmed(ILawInForce law, Workflow<RuleDraft> workflow, EnactedDrafts enactedDrafts, LiveSignals live) : IHandle<LawFileConfirmed>
{
    public async Task HandleEvent(LawFileConfirmed message, CancellationToken ct)
    {
        await enactedDrafts.Reload(ct);
        // A faulty file among those in force would keep every program from starting.
        if (!law.TryWithFiles(new LawFile(message.Path, Encoding.UTF8.GetBytes(message.Text))).Try(out var book, out var why))
            throw new InvalidDataException(why.Message);
        var rule = book.Rules.Single(each => each.Path == message.Path);
        var draft = new RuleDraft
        {
            Id = NewId.Make(),
            Kind = rule.Kind,
            Title = rule.Title,
            Document = rule.Document,
            InForceFrom = rule.InForceFrom,
            Path = rule.Path,
            Text = message.Text,
            Sha256 = rule.Digest,
            Reason = message.Drafted.Reason,
            State = DraftState.Enacted,
            DraftedBy = message.Drafted.PersonId,
            DraftedByName = message.Drafted.Name,
            DraftedAt = message.Drafted.At,
            EndedBy = message.Confirmed.PersonId,
            EndedByName = message.Confirmed.Name,
            EndedAt = message.Confirmed.At,
            EndReason = message.Confirmed.Reason,
        };
        var work = workflow.BeginCreate(draft, "enact", $"经{message.Confirmed.Name}确认，施行", ct).WithReason(draft.EndReason).AttachDigest(draft.Sha256);
        await workflow.Commit(draft, work.AddEvidenceDetail(new { draft.Path, draft.Text }));
        await enactedDrafts.AnnounceChange(CancellationToken.None);
        live.Raise("rules");
    }
}
