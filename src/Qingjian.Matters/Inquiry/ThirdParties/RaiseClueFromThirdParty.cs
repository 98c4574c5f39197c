using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.ThirdParties;

/// <summary>A third party entered a finding, or added to one later.</summary>
/// <param name="Further">What the third party added later; null for the finding itself.</param>
[StoredName("ThirdPartyReported")]
internal sealed record ThirdPartyReported(string FindingId, string? Further, string? Reason);

/// <summary>Enters the clue as the system user, so that the third party takes no part in the clue and cannot see it.</summary>
[StoredName("RaiseClueFromThirdParty", Title = "第三方上报的问题登记为线索")]
internal sealed class RaiseClueFromThirdParty(MattersDb db, ISources sources, EnterClue entry, Workflow<ThirdPartyFinding> findings, Workflow<Clue> clues)
    : IHandle<ThirdPartyReported>
{
    public async Task HandleEvent(ThirdPartyReported message, CancellationToken ct)
    {
        var finding = await db.Set<ThirdPartyFinding>().SingleAsync(each => each.Id == message.FindingId, ct);
        if (finding.ClueId is null)
            await RaiseClue(finding, ct);
        if (message.Further is not { } furtherText || await db.Clues.FirstOrDefaultAsync(each => each.Id == finding.ClueId, ct) is not { } clue)
            return;
        // If the clue still awaits review, the addition is appended to its content so that the reviewer reads it.
        if (clue.State is ClueState.Registered or ClueState.Verified)
            clue.Content += $"\n{finding.BodyName}{furtherText}。";
        await clues.Commit(clue, clues.BeginChange(clue, "third-party", finding.BodyName + furtherText, ct).WithReason(message.Reason));
    }

    private async Task RaiseClue(ThirdPartyFinding finding, CancellationToken ct)
    {
        var key = UserInput.NameKey(finding.Target);
        var matchingFirms = (await sources.AllEnterprises(ct))
            .Where(each => each.Division.StartsWith(finding.Division, StringComparison.Ordinal) && UserInput.NameKey(each.Name) == key)
            .ToList();
        var firm = matchingFirms is [var only] ? only : null;
        var clue = await entry.Make(
            new()
            {
                SourceCode = "dept_transfer",
                SourceSubcode = "third_party",
                FoundAt = finding.FoundAt,
                EnterpriseId = firm?.Id,
                Target = firm?.Name ?? finding.Target,
                Division = firm?.Division ?? finding.Division,
                Place = finding.Place,
                Element = finding.Element.ToString().ToLowerInvariant(),
                Content = $"{finding.BodyName}上报：{finding.Content}",
                FileIds = finding.FileIds,
            },
            ct
        );
        finding.ClueId = clue.Id;
        var work = findings.BeginChange(finding, "register", "已登记为线索，由执法人员核实", ct);
        await findings.Commit(finding, work.Create(clue, "register", $"登记线索，来源：第三方机构{finding.BodyName}"));
    }
}
