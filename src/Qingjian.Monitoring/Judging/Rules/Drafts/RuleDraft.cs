using System.Text.Json.Nodes;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Rules;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>规则草案: a law file that is not yet law. It is tried on past data before anybody puts it in force; then its text never changes.</summary>
internal sealed class RuleDraft : IStateful<DraftState>, IInstallationWide
{
    public required string Id { get; init; }

    /// <summary>Kind of law file, e.g. limits.</summary>
    public required string Kind { get; init; }
    public required string Title { get; init; }
    public required string Document { get; init; }

    /// <summary>First day it would hold, Beijing.</summary>
    public DateOnly InForceFrom { get; init; }

    /// <summary>Path among the law files.</summary>
    public required string Path { get; init; }

    /// <summary>The file, JSON.</summary>
    public required string Text { get; init; }
    public required string Sha256 { get; init; }

    /// <summary>Why it is proposed.</summary>
    public required string Reason { get; init; }
    public DraftState State { get; set; } = DraftState.Draft;
    public required string DraftedBy { get; init; }
    public required string DraftedByName { get; init; }
    public DateTimeOffset DraftedAt { get; init; }

    /// <summary>Who put it in force or withdrew it, when and why.</summary>
    public string? EndedBy { get; set; }
    public string? EndedByName { get; set; }
    public DateTimeOffset? EndedAt { get; set; }
    public string? EndReason { get; set; }
    public long Version { get; set; }

    public LawFile File => new(Path, Encoding.UTF8.GetBytes(Text));

    /// <summary>Whether the draft was uploaded as a sheet: the text of a rule that others issued, which may hold already and needs no trial.</summary>
    public bool Uploaded => OwnLaw.IsUploaded(Path);

    public static string DigestOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>A new draft of the caller.</summary>
    public static RuleDraft Of(Rule rule, string text, string reason, MonitoringDb db) =>
        new()
        {
            Id = NewId.Make(),
            Kind = rule.Kind,
            Title = rule.Title,
            Document = rule.Document,
            InForceFrom = rule.InForceFrom,
            Path = rule.Path,
            Text = text,
            Sha256 = DigestOf(text),
            Reason = reason,
            DraftedBy = db.Caller.PersonId,
            DraftedByName = db.Caller.Name,
            DraftedAt = db.Now,
        };

    /// <summary>The legal desk checks a draft, or a head of the bureau: a small one has no second legal reviewer.</summary>
    public static bool MayEnact(Caller caller) => caller.May(Permission.ConfirmRules) || caller.May(Permission.DecideCases);

    InboxSummary IStateful.DescribeForInbox() =>
        new("rule-draft", "规则草案", $"{Title}（自{InForceFrom:yyyy-MM-dd}）", DraftedByName, State.InChinese(), $"/rule-drafts/{Id}", [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State != DraftState.Draft)
            yield break;
        if (Uploaded)
        {
            // An uploaded draft goes to the posts that cover the division for which it was introduced.
            var area = (string?)JsonNode.Parse(Text)![RuleArea.Field];
            foreach (var permission in new[] { Permission.ConfirmRules, Permission.DecideCases })
                yield return new InboxEntry("核对原文并施行", DraftedAt)
                {
                    Permission = permission,
                    Division = area,
                    Except = [DraftedBy],
                };
        }
        else
            // A draft that the bureau wrote itself can be enacted only before its first day.
            yield return new InboxEntry("试算、核对并施行", DraftedAt)
            {
                Permission = Permission.ConfirmRules,
                Except = [DraftedBy],
                Due = BeijingTime.EndOf(InForceFrom.AddDays(-1)),
            };
    }
}

/// <summary>试算: a comparison of a draft with the rules in force, over past data. Writes no verdict.</summary>
internal sealed class DraftTrial : IVersioned
{
    public required string Id { get; init; }
    public required string DraftId { get; init; }

    /// <summary>First and last day of the data, Beijing, inclusive.</summary>
    public DateOnly From { get; init; }
    public DateOnly To { get; init; }

    /// <summary>Outlets of this division and below.</summary>
    public required string Division { get; init; }
    public required string AskedByName { get; init; }
    public DateTimeOffset AskedAt { get; init; }
    public DateTimeOffset? DoneAt { get; set; }

    /// <summary>Digest of the rulebook that the draft was compared with.</summary>
    public string? Book { get; set; }

    /// <summary>Verdicts compared.</summary>
    public int Compared { get; set; }

    /// <summary>Verdicts that come out differently; of these, newly and no longer exceeding.</summary>
    public int Differing { get; set; }
    public int Newly { get; set; }
    public int NoLonger { get; set; }

    /// <summary>If two programs run the same trial, the slower one's result is refused.</summary>
    public long Version { get; set; }
}

/// <summary>One verdict that the draft would change.</summary>
internal sealed class DraftDifference : IDivisionScoped, IOfEnterprise
{
    public long Position { get; init; }
    public required string TrialId { get; init; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }
    public required string OutletId { get; init; }
    public required string OutletName { get; init; }
    public required string FactorName { get; init; }
    public LimitPeriod Period { get; init; }
    public DateTimeOffset StartAt { get; init; }

    /// <summary>newly, no-longer or other.</summary>
    public required string Change { get; init; }
    public required string Before { get; init; }
    public required string After { get; init; }
    public required string BeforeSentence { get; init; }
    public required string AfterSentence { get; init; }
}
