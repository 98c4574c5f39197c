using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>起草: the legal desk writes a law file that would hold from a later day on. Every fault is named by file and field; nothing is in force
/// yet.</summary>
internal static class ProposeDraft
{
    private const int MaxTextLength = 500_000;
    private static readonly string[] TriableKinds = ["limits", "validity", "rulings", "factors", "incineration", .. CompareSpans.SpanRuleKinds];

    /// <param name="Text">The law file, JSON.</param>
    /// <param name="Reason">Why it is proposed.</param>
    internal sealed record Request(string Text, string Reason);

    internal sealed record Proposed(string Id);

    public static void Map(RouteGroupBuilder drafts) => drafts.MapPost("/", Handle).Requires(Permission.ConfirmRules).WithSummary("起草规则");

    private static async Task<Outcome<Proposed>> Handle(
        Request request,
        MonitoringDb db,
        ILawInForce law,
        RuleArea area,
        Workflow<RuleDraft> workflow,
        CancellationToken ct
    )
    {
        if (await area.CheckCovered(ct) is { } areaRefusal)
            return areaRefusal.WithStatus(StatusCodes.Status403Forbidden);
        if (string.IsNullOrWhiteSpace(request.Reason))
            return Refusal.OfField("reason-missing", "reason", "请填写修改理由，例如：执行某地方标准的新限值。");
        if (!ValidateFile(request.Text ?? "", db.Today, law).Try(out var rule, out var why))
            return why;
        var sha256 = RuleDraft.DigestOf(request.Text!);
        if (await db.Set<RuleDraft>().AnyAsync(each => each.Sha256 == sha256 && each.State == DraftState.Draft, ct))
            return Refusal.OfField("draft-known", "text", "同样内容的草案已经在列表中，无需再次起草。").WithStatus(StatusCodes.Status409Conflict);
        return await CreateDraft(rule, request.Text!, request.Reason.Trim(), db, workflow, ct);
    }

    /// <summary>Creates the draft of a file that <see cref="ValidateFile"/> has accepted.</summary>
    internal static async Task<Proposed> CreateDraft(Rule rule, string text, string reason, MonitoringDb db, Workflow<RuleDraft> workflow, CancellationToken ct)
    {
        var draft = RuleDraft.Of(rule, text, reason, db);
        db.Add(draft);
        await workflow.Commit(
            draft,
            workflow.BeginCreate(draft, "propose", "起草", ct).WithReason(draft.Reason).AttachDigest(draft.Sha256).AddEvidenceDetail(new { draft.Path, text })
        );
        return new(draft.Id);
    }

    /// <summary>Validates a draft and returns its rule header with the path that it would have, or a refusal that names its faults.</summary>
    /// <param name="text">The law file, JSON.</param>
    /// <param name="today">Beijing day.</param>
    /// <param name="law">The rules beside which it would stand.</param>
    /// <param name="extraKind">A further kind, where the program itself wrote the file.</param>
    internal static Outcome<Rule> ValidateFile(string text, DateOnly today, ILawInForce law, string? extraKind = null)
    {
        if (text.Length is 0 or > MaxTextLength)
            return Refusal.OfField(
                "text",
                "text",
                text.Length == 0 ? "请填写规则文件，可以从现行规则复制后修改。" : $"规则文件不超过{MaxTextLength}个字符，请拆成几个文件。"
            );
        var (parsedBook, faults) = Rulebook.Load([new LawFile("draft.json", Encoding.UTF8.GetBytes(text))]);
        if (faults.Count > 0)
            return Refusal.OfField("law-file", "text", string.Join("；", faults.Select(fault => fault.Message)));
        var head = parsedBook.Rules[0];
        if (head.Kind == "causes")
            return Refusal.OfField("kind", "text", "案由不必写成规则文件：请在“案由库”中新增或修改，另一人确认后即可使用。") with { Path = "/causes" };
        if (!TriableKinds.Contains(head.Kind) && head.Kind != extraKind)
            return Refusal.OfField(
                "kind",
                "text",
                "只有排放限值（limits）、数据有效性（validity）、处理规则（rulings）、污染因子（factors）、焚烧规则（incineration）、多次超标（persistence）、许可排放量（totals）和用电监控（electricity）可以起草试算；"
                    + "模型的阈值和权重请在“阈值试算”中调整；案由在“案由库”中维护，裁量表、检查清单和本地规则在各自的页面导入。"
            );
        if (head.InForceFrom <= today)
            return Refusal.OfField("in-force-from", "text", $"in_force_from 须晚于今天（{today:yyyy-MM-dd}）：已经作出的判定按当时的规则，不能事后改变。");
        var path = $"local/{head.Kind}/{head.Id}/{head.InForceFrom:yyyy-MM-dd}.json";
        return law.TryWithFiles(new LawFile(path, Encoding.UTF8.GetBytes(text))).Try(out _, out var why)
            ? head with
            {
                Path = path,
            }
            : Refusal.OfField("law-file", "text", why.Message);
    }
}
