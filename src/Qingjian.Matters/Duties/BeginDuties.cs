namespace Qingjian.Matters.Duties;

/// <summary>建立责任清单: a published one, or one pasted from a table.</summary>
internal static class BeginDuties
{
    internal enum Template
    {
        [Label("生态环境监测改革重点任务")]
        Monitoring,

        [Label("生态环境综合执法重点任务")]
        Enforcement,

        [Label("粘贴自定义清单")]
        Own,
    }

    internal sealed record Request(
        [FormField("清单", Hint = "前两份是商洛市的清单，其他地区仅供参考")] Template Template,
        [FormField("完成期限", Hint = "各项默认使用该期限，之后可以逐项调整", DaysAhead = 3650, Code = "duty-due")] DateOnly DueOn,
        [FormField("清单名称", MaxLength = 60, Optional = true, Hint = "不填则使用清单原名")] string? Name = null,
        [FormField("任务", MaxLength = 50_000, Optional = true, Hint = "自定义清单每行一项：任务、牵头单位、配合单位，可从表格复制")] string? Lines = null
    );

    internal sealed record Begun(int Count);

    public static void Map(RouteGroupBuilder duties) => duties.MapPost("/", Handle).Requires(Permission.TriageClues).WithSummary("建立责任清单");

    // Whether a line is the header row. A task may contain both words too, but has no cell that is called 牵头单位.
    private static bool IsHeading(string line) =>
        line.Contains("任务", StringComparison.Ordinal)
        && line.Split(['\t', '，', ',', ';', '；', '、', ' ', '　'])
            .Any(cell =>
                cell is "牵头" or "牵头人" or ['牵', '头', .., '单', '位'] or "牵头部门" or "牵头科室" or "牵头处室" or "牵头领导" && cell.Length <= 8
            );

    private static async Task<Outcome<Begun>> Handle(
        [Validated] Request request,
        MattersDb db,
        DutyLists lists,
        IOfficers officers,
        Workflow<DutyItem> workflow,
        CancellationToken ct
    )
    {
        var today = db.Today;
        var name = UserInput.Text(request.Name);
        List<DutyLine> lines;
        if (request.Template == Template.Own)
        {
            var rows = (request.Lines ?? "").Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0).ToList();
            // Skips the header row, which is often copied with the table.
            if (rows is [var head, ..] && IsHeading(head))
                rows.RemoveAt(0);
            if (name.Length == 0 || rows.Count == 0)
                return Refusal.OfField("duty-lines", name.Length == 0 ? "name" : "lines", name.Length == 0 ? "请填写清单名称。" : "请粘贴任务，每行一项。");
            var cells = rows.ConvertAll(line => line.Split(['\t', '，', ',', ';', '；']).Select(UserInput.Text).ToList());
            if (cells.FindIndex(line => line.Count < 2 || line[0].Length == 0 || line[1].Length == 0) is >= 0 and var badRow)
                return Refusal.OfField("duty-lines", "lines", $"第{badRow + 1}行须填写任务和牵头单位两项。");
            lines = cells.ConvertAll(line => new DutyLine("", line[0], "", line[1], line.Count > 2 ? line[2] : ""));
        }
        else
        {
            var publishedList = lists.On(today).Single(list => list.Code == (request.Template == Template.Monitoring ? "monitoring" : "enforcement"));
            (name, lines) = (name.Length > 0 ? name : publishedList.Name, [.. publishedList.Items]);
        }
        var units = (await officers.ListBureaux(ct))
            .SelectMany(unit => new[] { (unit.Name, unit.Id), (unit.ShortName, unit.Id) })
            .ToLookup(unit => unit.Item1, unit => unit.Id);
        var lastPlace = await db.Set<DutyItem>().MaxAsync(item => (int?)item.Place, ct) ?? 0;
        foreach (var (line, at) in lines.Select((line, at) => (line, at)))
            workflow.AddNew(
                new DutyItem
                {
                    Id = NewId.Make(),
                    Division = db.Caller.DivisionCode,
                    List = name,
                    Goal = line.Goal,
                    Place = lastPlace + at + 1,
                    Task = line.Task,
                    Summary = line.Summary,
                    Lead = line.Lead,
                    Support = line.Support,
                    LeadOrganisationId = units[line.Lead].FirstOrDefault(),
                    BegunBy = db.Caller.PersonId,
                    DueOn = request.DueOn,
                    ChangedAt = db.Now,
                },
                "begin",
                $"列入{name}"
            );
        await db.Commit(new AuditRecord("duty-item.list", "duty-item", "list", $"建立责任清单“{name}”，{lines.Count}项"), ct);
        return new Begun(lines.Count);
    }
}
