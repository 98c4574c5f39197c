using Qingjian.Cases.Ordinary;
using Qingjian.Platform.Inbox;

namespace Qingjian.Cases.Transfers.Hints;

/// <summary>Puts each finding of no crime before the heads. No turn of the case, which does not know its hints.</summary>
internal sealed class DismissalInbox(MattersDb db, HintsOfCase hints) : IInboxSource
{
    private const string Kind = "涉嫌犯罪提示";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int most, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.DecideCases))
            return InboxSlice.Empty;
        var underway = db.Set<Case>().AsNoTracking().Where(file => HintsOfCase.Answered.Contains(file.State));
        var checks = await db.Set<CrimeCheck>().AsNoTracking().Where(check => underway.Any(file => file.Id == check.CaseId)).ToListAsync(ct);
        var ids = checks.Where(check => check.Dismissal is { ApprovedByName: null }).Select(check => check.CaseId).ToList();
        if (ids.Count == 0)
            return InboxSlice.Empty;
        List<InboxItem> lines = [];
        foreach (var file in await underway.Where(file => ids.Contains(file.Id)).OrderBy(file => file.ActedAt).ToListAsync(ct))
            if (CaseSeparation.Check(file.Roles, db.Caller, CaseRoleKind.Decider) is null && await hints.Of(file, ct) is { AwaitsApproval: true } found)
                lines.Add(
                    new(
                        Kind,
                        file.Id,
                        $"{file.Number} {file.Title}".Trim(),
                        "审批不涉嫌犯罪的认定",
                        found.Dismissal!.ByName,
                        file.ActedAt,
                        file.WorkDueOn is { } day ? BeijingTime.EndOf(day) : null,
                        "待批准",
                        $"/cases/{file.Id}"
                    )
                );
        return new([.. lines.Take(most)], lines.Count);
    }
}
