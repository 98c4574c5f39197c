using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Registry.Contract;
using Qingjian.Staff.Standard;
using Qingjian.Vocabulary;

namespace Qingjian.Staff.Qualifying;

/// <summary>培训资格 of everybody on the roll, or of one person.</summary>
internal sealed class ListQualifications(StaffDb db, IPersonnel personnel, QualificationTerms terms, EquipmentLaw law)
{
    internal sealed record Row(
        string Id,
        string PersonId,
        string PersonName,
        string Organisation,
        QualificationKind Kind,
        Tier Tier,
        string? Device,
        string Title,
        string Number,
        string Issuer,
        DateOnly ValidFrom,
        DateOnly? LastDay,
        QualificationStanding State,
        string? EarnedAt,
        string? WithdrawnFor,
        long Version
    );

    internal sealed record Filter(string? Person = null, Word<QualificationKind>? Kind = null);

    private static readonly ComputedList<Row> Table = new("qualifications", "培训资格", row => [row.State.Tab()])
    {
        ["personName"] = new("姓名", row => row.PersonName, 12),
        ["state"] = new("状态", row => row.State.InChinese(), 10),
        ["organisation"] = new("单位", row => row.Organisation),
        ["kind"] = new("类别", row => row.Kind.InChinese(), 10),
        ["tier"] = new("等级", row => row.Tier.InChinese(), 8),
        ["title"] = new("名称", row => row.Title, 30),
        ["device"] = new("装备", row => row.Device, 24),
        ["validFrom"] = new("取得日期", row => row.ValidFrom, 12),
        ["lastDay"] = new("有效期止", row => row.LastDay, 12),
        ["number"] = new("证书编号", row => row.Number, 20),
        ["issuer"] = new("发证单位", row => row.Issuer, 24),
    };

    public static async Task<Ok<Page<Row>>> Handle(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        ListQualifications list,
        CancellationToken stop
    ) => TypedResults.Ok(Table.Page(await list.Rows(query, filter, stop), query));

    public static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        [AsParameters] SheetRequest sheet,
        ListQualifications list,
        CancellationToken stop
    ) => await Table.Export(await list.Rows(query, filter, stop), query, sheet, stop);

    private async Task<List<Row>> Rows(ListQuery query, Filter filter, CancellationToken stop)
    {
        var people = await personnel.Asked(filter.Person, query, stop);
        var held = await terms.Of(people.ConvertAll(person => person.Id), db.Today, stop);
        var standard = law.Now;
        return
        [
            .. from person in people
            from each in held[person.Id]
            let q = each.Row
            let device = q.DeviceKind is null ? null : standard.Find(q.DeviceKind)?.Name
            where filter.Kind is null || q.Kind == filter.Kind.Value.Value
            where query.Says(person.Name, q.Title, q.Number, device) && !(q.ValidFrom < query.From) && !(q.ValidFrom > query.To)
            orderby each.Counts descending, each.LastDay ?? DateOnly.MaxValue
            select new Row(
                q.Id,
                person.Id,
                person.Name,
                person.Organisation,
                q.Kind,
                q.Tier,
                device,
                q.Title,
                q.Number,
                q.Issuer,
                q.ValidFrom,
                each.LastDay,
                each.Standing,
                q.EarnedAt,
                q.WithdrawnFor,
                q.Version
            ),
        ];
    }
}
