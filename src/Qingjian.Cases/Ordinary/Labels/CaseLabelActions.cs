namespace Qingjian.Cases.Ordinary.Labels;

/// <summary>案件标签: conditions made and removed, and labels set by hand on one case.</summary>
internal static class CaseLabelActions
{
    /// <summary>Higher limits would slow down the hourly scan of all cases, and make a case hard to read.</summary>
    private const int MaxLabels = 200,
        MaxPerCase = 20,
        MaxNameLength = 20;

    /// <param name="Cases">How many cases visible to the caller currently have the label.</param>
    internal sealed record Row(string Id, string Name, CaseRule Rule, int Cases, string MadeBy, DateTimeOffset MadeAt);

    internal sealed record Form([FormField("标签名称", MaxLength = MaxNameLength, Example = "例如：沿江化工案件")] string Name, CaseRule Rule);

    internal sealed record Made(string Id);

    /// <param name="Labels">All labels to be set by hand; labels assigned by conditions are not affected.</param>
    internal sealed record Chosen(IReadOnlyList<string> Labels);

    public static void Map(RouteGroupBuilder cases, RouteGroupBuilder labels)
    {
        cases.MapPut("/{id}/labels", SetLabels).Requires(Permission.HandleTasks).WithSummary("给案件设置标签");
        Definition.Map(labels);
        labels.MapGet("/names", ListNames).Requires(Permission.ReadCases).WithSummary("案件标签的名称");
        labels.MapPost("/", CreateLabel).Requires(Permission.HandleTasks).WithSummary("新建案件标签");
        labels.MapDelete("/{id}", Remove).Requires(Permission.HandleTasks).WithSummary("删除案件标签");
    }

    private static readonly ListDefinition<CaseLabel, Row> Definition = new(
        "案件标签",
        Permission.ReadCases,
        ("case.label.export", "list", "case-labels"),
        (MattersDb db) => db.Set<CaseLabel>().AsNoTracking()
    )
    {
        Topic = "case-labels",
        ToRows = LoadRows,
        SearchTexts = [l => l.Name],
        Sort = "name",
        ["name"] = new("标签", 20),
        ["cases"] = new("案件（件）", 16),
        ["madeBy"] = new("建立人", 16),
        ["madeAt"] = new("建立时间"),
        ["rule"] = new("条件", row => DescribeRule(row.Rule), 46),
    };

    private static async Task<List<Row>> LoadRows(MattersDb db, IReadOnlyList<CaseLabel> labels, CancellationToken ct)
    {
        var names = labels.Select(l => l.Name).ToList();
        var caseCounts = await db.Set<CaseLabelled>()
            .Where(l => names.Contains(l.Name) && db.Set<Case>().Any(c => c.Id == l.CaseId))
            .GroupBy(l => l.Name)
            .Select(same => new { same.Key, Count = same.Count() })
            .ToDictionaryAsync(same => same.Key, same => same.Count, ct);
        return [.. labels.Select(l => new Row(l.Id, l.Name, l.Rule, caseCounts.GetValueOrDefault(l.Name), l.MadeBy, l.MadeAt))];
    }

    private static string DescribeRule(CaseRule rule)
    {
        string?[] parts =
        [
            rule.Q is { Length: > 0 } text ? $"含“{text}”" : null,
            rule.Division is { Length: > 0 } division ? $"区划 {division}" : null,
            Enum.TryParse<CaseState>(rule.State, ignoreCase: true, out var state) && Enum.IsDefined(state) ? state.InChinese() : rule.State,
            rule.Late ? "法定期限已过" : null,
            rule.Label is { Length: > 0 } label ? $"标签 {string.Join(" 且 ", label.Split(','))}" : null,
            rule.Segment is { Length: > 0 } segment ? $"企业标签 {segment}" : null,
        ];
        return string.Join('，', parts.Where(part => !string.IsNullOrEmpty(part)));
    }

    /// <summary>Lists every label that a visible case has, for pickers.</summary>
    private static async Task<Ok<List<string>>> ListNames(MattersDb db, CancellationToken ct) =>
        TypedResults.Ok(
            await db.Set<CaseLabelled>()
                .Where(l => db.Set<Case>().Any(c => c.Id == l.CaseId))
                .Select(l => l.Name)
                .Union(db.Set<CaseLabel>().Select(l => l.Name))
                .OrderBy(name => name)
                .ToListAsync(ct)
        );

    [Signals("case-labels")]
    private static async Task<Outcome<Made>> CreateLabel(Form form, MattersDb db, PutCaseLabels labeller, CancellationToken ct)
    {
        var name = form.Name?.Trim() ?? "";
        var fault =
            FormFields.Validate(form) is { } missing ? missing
            : name.Contains(',') ? Refusal.OfField("label-comma", "name", "标签名称中不能有逗号。")
            : form.Rule == new CaseRule() ? Refusal.OfField("label-empty", "rule", "请至少设置一个条件，否则所有案件均会带有该标签。")
            : form.Rule.Q?.Length > 200 ? Refusal.OfField("label-words", "rule", "条件中的关键词过长，请精简。")
            : form.Rule.Label?.Split(',').Contains(name) == true ? Refusal.OfField("label-self", "rule", "条件中不能包含该标签自身。")
            : await db.Set<CaseLabel>().AnyAsync(l => l.Name == name, ct) ? Refusal.OfField("label-double", "name", $"已有标签“{name}”，请更换名称。")
            : await db.Set<CaseLabel>().CountAsync(ct) >= MaxLabels ? Refusal.Of("label-many", $"标签最多{MaxLabels}个，请先删除不再使用的。")
            : null;
        if (fault is not null)
            return fault;
        var label = new CaseLabel
        {
            Id = NewId.Make(),
            Name = name,
            Rule = form.Rule,
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
        };
        db.Add(label);
        await labeller.ApplyLabel(label, new AuditRecord("case.label.make", "case-label", label.Id, $"新建案件标签“{name}”"), ct);
        return new Made(label.Id);
    }

    [Signals("case-labels", "cases")]
    private static async Task<Refusal?> Remove([ById<MattersDb>] CaseLabel label, MattersDb db, CancellationToken ct)
    {
        db.RemoveRange(await db.Set<CaseLabelled>().IgnoreQueryFilters().Where(l => l.LabelId == label.Id).ToListAsync(ct));
        db.Remove(label);
        await db.Commit(new AuditRecord("case.label.remove", "case-label", label.Id, $"删除案件标签“{label.Name}”"), ct);
        return null;
    }

    [Signals("cases")]
    private static async Task<Refusal?> SetLabels(string id, Chosen chosen, MattersDb db, CancellationToken ct)
    {
        if (!await db.Set<Case>().AnyAsync(c => c.Id == id, ct))
            return Refusal.NotFound;
        var names = chosen.Labels.Select(name => name.Trim()).Where(name => name.Length > 0).ToHashSet();
        if (names.Count > MaxPerCase || names.Any(name => name.Length > MaxNameLength || name.Contains(',')))
            return Refusal.OfField("label-form", "labels", $"每件案件最多{MaxPerCase}个标签，每个不超过{MaxNameLength}字，不能有逗号。");
        var existing = await db.Set<CaseLabelled>().Where(l => l.CaseId == id).ToListAsync(ct);
        db.RemoveRange(existing.Where(l => l.LabelId is null && !names.Contains(l.Name)));
        names.ExceptWith(existing.Select(l => l.Name));
        foreach (var name in names)
            db.Add(
                new CaseLabelled
                {
                    Id = NewId.Make(),
                    CaseId = id,
                    Name = name,
                    At = db.Now,
                }
            );
        await db.Commit(new AuditRecord("case.label", "case", id, chosen.Labels.Count > 0 ? $"标签：{string.Join('、', chosen.Labels)}" : "去掉手工标签"), ct);
        return null;
    }
}
