using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using Qingjian.Judgement.Patterns;
using Qingjian.Monitoring.Judging.Rules;
using Qingjian.Monitoring.Judging.Rules.Drafts;

namespace Qingjian.Monitoring.Checking.Feedback;

/// <summary>起草调整: other weights, thresholds of models, or score from which a clue is raised become a draft of the whole law file of patterns. The program
/// writes the file, so nothing else in it can differ; the legal office tries it and puts it in force like any draft.</summary>
internal static class TuneModels
{
    private static readonly JsonSerializerOptions ReadableJson = new() { WriteIndented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <param name="Weights">By code of the check; those that are not named stay.</param>
    /// <param name="Thresholds">By code of the check and name of the threshold, such as <c>P31.evidence</c>; those that are not named stay.</param>
    /// <param name="Budget">Groundless clues per 100 outlets and month, from which the score of a clue follows.</param>
    internal sealed record Request(
        [FormField("施行日期", Hint = "自该日的数据起按新的设置；以前的线索不变")] DateOnly InForceFrom,
        [FormField("理由", MaxLength = 1000)] string Reason,
        decimal? ClueFrom = null,
        IReadOnlyDictionary<string, decimal>? Weights = null,
        IReadOnlyDictionary<string, decimal>? Thresholds = null,
        decimal? Budget = null
    );

    public static async Task<Outcome<ProposeDraft.Proposed>> Handle(
        [Validated] Request request,
        MonitoringDb db,
        LawInForce law,
        Workflow<RuleDraft> workflow,
        CancellationToken ct
    )
    {
        var (today, newest) = (db.Today, law.Book.PatternVersions[^1]);
        // Each version restates the whole rule, so a version dated between two others, or drafted alongside a second draft, would be silently overwritten.
        if (new[] { today, newest.Rule.InForceFrom }.Max() is var last && request.InForceFrom <= last)
            return Refusal.OfField("in-force-from", "inForceFrom", $"施行日期须晚于{last:yyyy-MM-dd}，请改正。");
        if (await db.Set<RuleDraft>().AnyAsync(draft => draft.Kind == IClueTrial.Kind && draft.State == DraftState.Draft, ct))
            return Refusal.Of("tuning-open", "已经有一份调整模型的草案。请法制人员在“规则草案”中施行或撤回后，再起草下一份。");
        if (
            !ApplyBudget(newest, request).Try(out var budgeted, out var why)
            || !budgeted.ApplyTuning(request.ClueFrom, request.Weights).Try(out var weighed, out why)
            || !OwnThresholds.ApplyThresholds(weighed, request.Thresholds).Try(out var tuned, out why)
        )
            return why;
        if (string.Join('；', DescribeChanges(newest, tuned)) is not { Length: > 0 } changes)
            return Refusal.Of("tuning-same", "阈值和权重均与现行规则相同，请先调整再起草。");
        // An earlier tuning may be the copy of an older file, which lacks the newer models.
        var shipped = newest.Shipped ?? newest;
        var text = BuildRuleJson(law.TextOf(shipped.Rule), shipped, tuned, request.InForceFrom, changes);
        if (!ProposeDraft.ValidateFile(text, today, law, IClueTrial.Kind).Try(out var head, out why))
            return why;
        return await ProposeDraft.CreateDraft(head, text, $"{changes}。{request.Reason.Trim()}", db, workflow, ct);
    }

    private static Outcome<PatternRule> ApplyBudget(PatternRule rule, Request request)
    {
        if (request.Budget is not { } budget)
            return rule;
        if (request.ClueFrom is not null)
            return Refusal.OfField("tuning-budget", "budget", "综合得分由误报率控制值得出，两者只能设定一项。");
        if (rule.Scoring is not { } scoring || scoring.Budgets.FirstOrDefault(row => row.Groundless == budget) is not { } chosen)
            return Refusal.OfField("tuning-budget", "budget", "该控制值未经测定，请在“误报率控制”列出的几档中选择。");
        return rule with { ClueFrom = chosen.ClueFrom, Scoring = scoring with { DefaultBudget = chosen.Groundless } };
    }

    private static IEnumerable<string> DescribeChanges(PatternRule was, PatternRule tuned)
    {
        if (tuned.Scoring?.DefaultBudget != was.Scoring?.DefaultBudget)
            yield return $"误报率控制改为每100个排放口每月{tuned.Scoring?.DefaultBudget:0.##}条";
        if (tuned.ClueFrom != was.ClueFrom)
            yield return $"提示线索的综合得分由{was.ClueFrom:0.##}改为{tuned.ClueFrom:0.##}";
        foreach (var check in was.Patterns.Values.Where(check => tuned.Patterns[check.Code].Weight != check.Weight))
            yield return $"“{check.Name}”的权重由{check.Weight:0.##}改为{tuned.Patterns[check.Code].Weight:0.##}";
        foreach (var (check, _, threshold, now) in OwnThresholds.ListChanged(was, tuned))
            yield return $"“{check.Name}”的{threshold.Word}由{threshold.Value:0.###}改为{now:0.###}";
    }

    private static string BuildRuleJson(string present, PatternRule was, PatternRule tuned, DateOnly from, string changes)
    {
        var file = JsonNode.Parse(present)!.AsObject();
        file.Remove("corrects");
        file["in_force_from"] = from.ToString("O", CultureInfo.InvariantCulture);
        file["in_force_until"] = null;
        file["issuer"] = OwnSettings.Issuer;
        file["note"] = changes;
        file["clue_from"] = tuned.ClueFrom.ToString("0.####", CultureInfo.InvariantCulture);
        if (tuned.Scoring is { } scoring)
            file["budget"] = scoring.DefaultBudget.ToString("0.####", CultureInfo.InvariantCulture);
        foreach (var check in file["patterns"]!.AsArray())
            check!["weight"] = tuned.Patterns[check["code"]!.GetValue<string>()].Weight.ToString("0.####", CultureInfo.InvariantCulture);
        foreach (var (check, name, threshold, now) in OwnThresholds.ListChanged(was, tuned))
        {
            bool IsOfThisCheck(JsonNode? item) => item!["code"]!.GetValue<string>() == check.Code;
            file["patterns"]!.AsArray().Single(IsOfThisCheck)![name] =
                threshold.Decimals == 0 ? (int)now : (JsonNode)now.ToString("0.###", CultureInfo.InvariantCulture);
            // The check's examples were calculated for the old threshold, so they are removed.
            file["examples"]?.AsArray().RemoveAll(IsOfThisCheck);
        }
        return file.ToJsonString(ReadableJson);
    }
}
