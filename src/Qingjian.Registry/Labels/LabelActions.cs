using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Labels;

/// <summary>标签: creates, changes and removes labels, and lists how many sources carry each.</summary>
internal static class LabelActions
{
    /// <summary>More labels would make the hourly check of all sources slow.</summary>
    private const int MaxLabels = 200;

    /// <param name="Sources">Number of sources visible to the caller that carry the label now.</param>
    internal sealed record Row(string Id, string Name, string Note, LabelRule Rule, int Sources, string MadeBy, DateTimeOffset MadeAt, long Version);

    internal sealed record Form(
        [FormField("标签名称", MaxLength = 20, Example = "例如：沿江化工")] string Name,
        [FormField("说明", Optional = true)] string? Note,
        LabelRule Rule,
        long Version = 0
    ) : IRequest;

    public static void Map(RouteGroupBuilder labels)
    {
        Definition.Map(labels);
        labels.MapPost("/", Create).Requires(Permission.EditSources).WithSummary("新建污染源标签");
        labels.MapPut("/{id}", Change).Requires(Permission.EditSources).WithSummary("修改污染源标签");
        labels.MapDelete("/{id}", Remove).Requires(Permission.EditSources).WithSummary("删除污染源标签");
    }

    private static readonly ListDefinition<Label, Row> Definition = new("智慧标签", Permission.ReadSources, ("label.export", "list", "labels"), Rows)
    {
        ToRows = BuildRows,
        Topic = "labels",
        SearchTexts = [l => l.Name, l => l.Note],
        Sort = "name",
        ["name"] = new("标签", 20),
        ["sources"] = new("污染源（家）"),
        ["note"] = new("说明", 26),
        ["madeBy"] = new("建立人"),
        ["madeAt"] = new("建立时间"),
    };

    // Labels are the bureau's internal view of its sources; enterprises cannot read them.
    private static IQueryable<Label> Rows(RegistryDb db) => db.Labels.AsNoTracking().Where(_ => db.Caller.EnterpriseId == null);

    private static async Task<List<Row>> BuildRows(List<Label> labels, RegistryDb db, CancellationToken ct)
    {
        var ids = labels.ConvertAll(l => l.Id);
        var sourceCounts = await db
            .Labelled.Where(l => l.Until == null && ids.Contains(l.LabelId) && db.Enterprises.Any(e => e.Id == l.EnterpriseId && e.MergedInto == null))
            .GroupBy(l => l.LabelId)
            .Select(g => new { g.Key, Count = g.Count() })
            .ToDictionaryAsync(g => g.Key, g => g.Count, ct);
        return labels.ConvertAll(l => new Row(l.Id, l.Name, l.Note, l.Rule, sourceCounts.GetValueOrDefault(l.Id), l.MadeBy, l.MadeAt, l.Version));
    }

    [Signals("labels")]
    private static async Task<Outcome<Saved>> Create([Validated] Form form, RegistryDb db, PutLabels putLabels, CancellationToken ct)
    {
        if (await ValidateForm(form, ownId: null, db, ct) is { } fault)
            return fault;
        if (await db.Labels.CountAsync(ct) >= MaxLabels)
            return Refusal.Of("label-many", $"标签已有{MaxLabels}个，请先删除不再使用的。");
        var label = new Label
        {
            Id = NewId.Make(),
            Name = form.Name.Trim(),
            Note = form.Note?.Trim() ?? "",
            Rule = form.Rule,
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
        };
        db.Add(label);
        await putLabels.ApplyLabel(label, new AuditRecord("label.make", "label", label.Id, $"新建标签“{label.Name}”"), ct);
        return new Saved(label.Id, label.Version, []);
    }

    [Signals("labels")]
    private static async Task<Outcome<Saved>> Change(
        [ById<RegistryDb>(ChecksVersion = true)] Label label,
        [Validated] Form form,
        RegistryDb db,
        PutLabels putLabels,
        CancellationToken ct
    )
    {
        if (await ValidateForm(form, label.Id, db, ct) is { } fault)
            return fault;
        var oldName = label.Name;
        (label.Name, label.Note, label.Rule) = (form.Name.Trim(), form.Note?.Trim() ?? "", form.Rule);
        var audit = new AuditRecord("label.change", "label", label.Id, $"修改标签“{label.Name}”");
        if (oldName != label.Name)
        {
            // Conditions refer to a label by its name.
            foreach (var other in await db.Labels.Where(l => l.Id != label.Id).ToListAsync(ct))
                if (other.Rule.Tag?.Split(',', StringSplitOptions.TrimEntries) is { } tags && tags.Contains(oldName))
                    other.Rule = other.Rule with { Tag = string.Join(',', tags.Select(tag => tag == oldName ? label.Name : tag)) };
            audit = audit.Publish(new LabelRenamed(oldName, label.Name));
        }
        await putLabels.ApplyLabel(label, audit, ct);
        return new Saved(label.Id, label.Version, []);
    }

    [Signals("labels", "sources")]
    private static async Task<Refusal?> Remove([ById<RegistryDb>] Label label, RegistryDb db, CancellationToken ct)
    {
        db.RemoveRange(await db.Labelled.Where(l => l.LabelId == label.Id).ToListAsync(ct));
        db.Remove(label);
        await db.Commit(new AuditRecord("label.remove", "label", label.Id, $"删除标签“{label.Name}”"), ct);
        return null;
    }

    private static async Task<Refusal?> ValidateForm(Form form, string? ownId, RegistryDb db, CancellationToken ct) =>
        form.Name.Contains(',') ? Refusal.OfField("label-comma", "name", "标签名称中不能有逗号。")
        : form.Rule == new LabelRule() ? Refusal.OfField("label-empty", "rule", "请至少设置一个条件，否则所有污染源均会带有该标签。")
        : form.Rule.Tag?.Split(',').Contains(form.Name.Trim()) == true ? Refusal.OfField("label-self", "rule", "条件中不能包含该标签自身。")
        : await db.Labels.AnyAsync(l => l.Name == form.Name.Trim() && l.Id != ownId, ct)
            ? Refusal.OfField("label-double", "name", $"已有标签“{form.Name.Trim()}”，请更换名称。")
        : null;
}
