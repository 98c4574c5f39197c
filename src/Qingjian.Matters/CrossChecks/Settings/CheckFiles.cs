using Qingjian.Matters.CrossChecks.Tables;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Matters.CrossChecks.Settings;

/// <summary>A bureau's own check as a file for another bureau. The file holds the plan and the columns of its tables, and no rows.</summary>
internal static class CheckFiles
{
    private const string Format = "qingjian-cross-check-1";
    private static readonly JsonSerializerOptions FileJson = new(StoredJson.Options)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    internal sealed record Request([FormField("规则文件", MaxLength = 200_000)] string Content);

    /// <param name="Lacks">What this bureau has to provide before the plan can run, in Chinese.</param>
    internal sealed record Taken(CheckPlan Plan, IReadOnlyList<string> Lacks);

    private sealed record TableOfFile(string Name, IReadOnlyList<PlanField> Fields);

    private sealed record Content(string Format, CheckPlan Plan, IReadOnlyList<TableOfFile> Tables);

    public static void Map(RouteGroupBuilder checks)
    {
        checks.MapGet("/{code}/file", Download).Requires(Permission.DispatchTasks).WithSummary("把本局自建的比对导出为规则文件");
        checks.MapPost("/read-file", Read).Requires(Permission.DispatchTasks).WithSummary("读取其他单位导出的规则文件，不保存");
    }

    public static bool IsCause(string code, Rulebook book, MattersDb db) => book.Causes(db.Today).ForDivision(db.Caller.DivisionCode).ListRows(code).Any();

    private static async Task<Outcome<FileContentHttpResult>> Download(string code, MattersDb db, AuditTrail auditTrail, CancellationToken ct)
    {
        if ((await db.Set<CrossSetting>().AsNoTracking().SingleOrDefaultAsync(setting => setting.Id == code, ct))?.Own is not { } plan)
            return Refusal.NotFound;
        var known = (await CrossTables.Load(db, ct)).ForArea(db.Caller.Division);
        List<TableOfFile> tables =
        [
            .. from name in plan.Steps.Select(step => step.With).Prepend(plan.Table).OfType<string>().Distinct()
            let table = known.FindByName(name)
            where table is not null
            select new TableOfFile(name, PlanField.ListOf(table).FindAll(field => !field.Common)),
        ];
        await auditTrail.Record(new AuditRecord("cross-check.export", "cross-check", code, $"导出比对“{plan.Title}”的规则"), ct);
        return TypedResults.File(JsonSerializer.SerializeToUtf8Bytes(new Content(Format, plan, tables), FileJson), "application/json", $"比对规则-{code}.json");
    }

    private static async Task<Outcome<Taken>> Read([Validated] Request request, MattersDb db, Rulebook book, CancellationToken ct)
    {
        if (Parse(request.Content) is not { Format: Format } file)
            return Refusal.Of("cross-file", "该文件不是本系统导出的比对规则，或来自更新的版本。请对方重新导出，或先升级本系统。");
        var (known, lacks) = ((await CrossTables.Load(db, ct)).ForArea(db.Caller.Division), new List<string>());
        foreach (var wanted in file.Tables)
        {
            var table = known.FindByName(wanted.Name);
            var own = table is null ? [] : PlanField.ListOf(table);
            var missing = wanted.Fields.Where(field => !own.Exists(each => (each.Name, each.Kind, each.Unit) == (field.Name, field.Kind, field.Unit))).ToList();
            var listed = string.Join(
                '、',
                missing.Select(field => $"{field.Label}（{field.Kind.InChinese()}{(field.Unit.Length > 0 ? "，" : "")}{field.Unit}）")
            );
            if (table is null)
                lacks.Add($"本局没有“{wanted.Name}”表。请在“导入表格”中按该名称新建，或在规则中改选本局的表。对方的表有以下各列：{listed}。");
            else if (missing.Count > 0)
                lacks.Add($"本局的“{wanted.Name}”缺少以下列，或其类型、计量单位与对方不同：{listed}。规则用到这些列时，请改选列并核对数值。");
        }
        var causes = file.Plan.Causes.ToLookup(code => IsCause(code, book, db));
        lacks.AddRange(causes[false].Select(code => $"本局案由库中没有案由“{code}”，已从规则中去掉，请另行选择。"));
        return new Taken(file.Plan with { Causes = [.. causes[true]] }, lacks);
    }

    private static Content? Parse(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text.TrimStart('\uFEFF'));
            return IsWhole(document.RootElement) ? document.Deserialize<Content>(FileJson) : null;
        }
        catch (JsonException)
        {
            return null;
        }

        // The reader would accept null within a list.
        static bool IsWhole(JsonElement element) =>
            element.ValueKind switch
            {
                JsonValueKind.Array => element.EnumerateArray().All(item => item.ValueKind != JsonValueKind.Null && IsWhole(item)),
                JsonValueKind.Object => element.EnumerateObject().All(property => IsWhole(property.Value)),
                _ => true,
            };
    }
}
