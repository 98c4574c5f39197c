using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;
using Qingjian.Registry.Sources;

namespace Qingjian.Registry.People;

/// <summary>机构: list, register, edit.</summary>
internal static class OrganisationActions
{
    internal sealed record Row(
        string Id,
        string Name,
        string ShortName,
        OrganisationKind Kind,
        string Division,
        string DivisionName,
        string DocumentPrefix,
        string? ParentId,
        string? Parent,
        string Address,
        string Phone,
        string? CreditCode,
        bool Closed,
        int People,
        long Version
    )
    {
        public string? ReviewBody { get; init; }
        public string? Court { get; init; }
        public string? Bank { get; init; }
        public Entrustment? Entrustment { get; init; }
    }

    internal sealed record Form(
        [FormField("机构名称", MaxLength = 100)] string Name,
        [FormField("简称", MaxLength = 50)] string ShortName,
        [FormField("类别")] OrganisationKind Kind,
        [FormField("管辖区划")] string Division,
        [FormField("文书字头", MaxLength = 20, Optional = true, Hint = "文书编号的开头，如“银环”。")] string? DocumentPrefix,
        [FormField("上级机构", Optional = true)] string? ParentId,
        [FormField("地址", Optional = true)] string? Address,
        [FormField("电话", MaxLength = 40, Phone = true, Optional = true)] string? Phone,
        [FormField("统一社会信用代码", MaxLength = 30, Optional = true)] string? CreditCode,
        bool Closed,
        long Version
    )
    {
        [FormField(
            "复议机关",
            MaxLength = 100,
            Optional = true,
            Picker = Picker.Government,
            Hint = "本级人民政府；市局的分局写市政府，也可以写所在地的区县政府（行政复议法第二十四条）。"
        )]
        public string? ReviewBody { get; init; }

        [FormField("管辖法院", MaxLength = 100, Optional = true, Picker = Picker.Court, Hint = "当事人提起行政诉讼的法院。")]
        public string? Court { get; init; }

        [FormField("缴款银行", MaxLength = 100, Optional = true, Hint = "当事人缴纳罚款的银行。")]
        public string? Bank { get; init; }

        [FormField("受委托实施行政处罚", Optional = true, Hint = "以上级机构的名义处罚的事业单位等组织才勾选；委托书将在执法公示中公布。")]
        public bool Entrusted { get; init; }

        [FormField("委托书文号", MaxLength = 60, Optional = true)]
        public string? EntrustmentNumber { get; init; }

        [FormField("委托的具体事项", MaxLength = 1000, Optional = true)]
        public string? EntrustedMatters { get; init; }

        [FormField("委托的权限", Optional = true)]
        public EntrustedPower EntrustedPower { get; init; }

        [FormField("委托起始日", Optional = true)]
        public DateOnly? EntrustedFrom { get; init; }

        [FormField("委托截止日", Optional = true)]
        public DateOnly? EntrustedUntil { get; init; }

        [FormField("符合受委托的条件", Optional = true, Hint = "依法成立并具有管理公共事务职能，有取得执法资格的人员，有条件组织技术检查或鉴定。")]
        public bool Qualified { get; init; }
    }

    private static readonly ListDefinition<Organisation, Row> Definition = new(
        "机构",
        Permission.ReadPeople,
        ("organisation.export", "list", "organisations"),
        QueryOrganisations
    )
    {
        SearchTexts = [o => o.Name, o => o.ShortName],
        DivisionOf = o => o.Division,
        Topic = "people",
        ToRows = Rows,
        BuildExportHead = (ListQuery query, Divisions divisions) => new ExportHead("机构", query.DescribeScope(area => divisions.NameOf(area))),
        Tabs = new Tabs<Organisation, OrganisationKind>(o => o.Kind),
        Sort = "divisionName",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["divisionName"] = o => o.Division,
            ["name"] = o => o.Name,
            ["kind"] = o => o.Kind,
        },
        ["name"] = new("机构名称", 34),
        ["shortName"] = new("简称", 16),
        ["kind"] = new(
            "类别",
            r =>
                r.Kind switch
                {
                    OrganisationKind.Bureau => "生态环境局",
                    OrganisationKind.Branch => "分局",
                    OrganisationKind.Team => "执法队伍",
                    _ => "监测站",
                },
            17
        ),
        ["divisionName"] = new("管辖区划", 18),
        ["documentPrefix"] = new("文书字头", 16),
        ["people"] = new("在岗（人）"),
        ["parent"] = new("上级", 16),
        ["phone"] = new("电话", 18) { EmptyText = "未登记" },
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var organisations = app.MapGroup("/api/organisations").WithTags("people");
        Definition.Map(organisations);
        organisations.MapPost("/", Register).Requires(Permission.ManagePeople).WithSummary("新建机构");
        organisations.MapPut("/{id}", Edit).Requires(Permission.ManagePeople).WithSummary("修改机构");
    }

    private static IQueryable<Organisation> QueryOrganisations(RegistryDb db) => db.Organisations.AsNoTracking();

    private static async Task<List<Row>> Rows(IReadOnlyList<Organisation> organisations, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        var headCounts = await db
            .People.Where(p => p.LeftOn == null)
            .GroupBy(p => p.OrganisationId)
            .Select(g => new { g.Key, Count = g.Count() })
            .ToDictionaryAsync(g => g.Key, g => g.Count, ct);
        var names = await db.Organisations.AsNoTracking().ToDictionaryAsync(o => o.Id, o => o.ShortName, ct);
        return
        [
            .. organisations.Select(o => new Row(
                o.Id,
                o.Name,
                o.ShortName,
                o.Kind,
                o.Division,
                divisions.NameOf(o.Division),
                o.DocumentPrefix,
                o.ParentId,
                o.ParentId is { } parent ? names.GetValueOrDefault(parent) : null,
                o.Address,
                o.Phone,
                o.CreditCode,
                o.Closed,
                headCounts.GetValueOrDefault(o.Id),
                o.Version
            )
            {
                ReviewBody = o.ReviewBody,
                Court = o.Court,
                Bank = o.Bank,
                Entrustment = o.Entrustment,
            }),
        ];
    }

    [Signals("people", "place")]
    private static async Task<Outcome<Saved>> Register(Form form, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        var row = new Organisation
        {
            Id = NewId.Make(),
            Division = "",
            Name = "",
            ShortName = "",
        };
        List<Refusal> faults = [];
        await ApplyForm(form, row, db, divisions, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Organisations.Add(row);
        await db.Commit(new AuditRecord("organisation.register", "organisation", row.Id, $"登记机构{row.Name}"), ct);
        return new Saved(row.Id, row.Version, []);
    }

    [Signals("people", "place")]
    private static async Task<Outcome<Saved>> Edit([ById<RegistryDb>] Organisation row, Form form, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        List<Refusal> faults = [];
        var oldDivision = row.Division;
        await ApplyForm(form, row, db, divisions, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entry(row).Property(o => o.Version).OriginalValue = form.Version;
        db.Entry(row).State = EntityState.Modified;
        if (row.Division != oldDivision)
            foreach (var person in await db.People.Where(p => p.OrganisationId == row.Id).ToListAsync(ct))
                person.Division = row.Division;
        await db.Commit(new AuditRecord("organisation.edit", "organisation", row.Id, $"修改机构{row.Name}"), ct);
        return new Saved(row.Id, row.Version, []);
    }

    private static async Task ApplyForm(Form form, Organisation row, RegistryDb db, Divisions divisions, List<Refusal> faults, CancellationToken ct)
    {
        form = FormFields.ReadRequest(form, faults);
        (row.Name, row.ShortName, row.DocumentPrefix) = (form.Name, form.ShortName, form.DocumentPrefix ?? "");
        (row.Address, row.Phone) = (form.Address ?? "", form.Phone ?? "");
        (row.ReviewBody, row.Court, row.Bank) = (UserInput.Optional(form.ReviewBody), UserInput.Optional(form.Court), UserInput.Optional(form.Bank));
        (row.Kind, row.Closed) = (form.Kind, form.Closed);
        row.Division = CodeText.Normalise(form.Division, out _);
        var known = divisions.Find(row.Division) is not null;
        if (!known && form.Division.Length > 0)
            faults.Add("division", "请选择管辖区划。");
        else if (known && !DivisionScope.Prefix(row.Division).StartsWith(db.Caller.Division, StringComparison.Ordinal))
            faults.Add("division", $"{divisions.NameOf(row.Division)}不在您的管辖范围内。");
        row.ParentId = string.IsNullOrEmpty(form.ParentId) ? null : form.ParentId;
        if (row.ParentId is { } parent && (parent == row.Id || !await db.Organisations.AnyAsync(o => o.Id == parent, ct)))
            faults.Add("parentId", "请选择管辖范围内的上级机构。");
        var above = form.Entrusted ? await db.Organisations.AsNoTracking().SingleOrDefaultAsync(o => o.Id == row.ParentId, ct) : null;
        row.Entrustment = EntrustmentForm.Read(form, above, faults);
        row.CreditCode = null;
        if (!string.IsNullOrWhiteSpace(form.CreditCode))
        {
            if (CreditCode.Read(form.CreditCode).Try(out var read, out var why))
                row.CreditCode = read.Code.Value;
            else
                faults.Add("creditCode", why.Message + "。");
        }
    }
}
