using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Registry.Contract;
using Qingjian.Staff.Qualifying;
using Qingjian.Vocabulary;

namespace Qingjian.Staff.Careers.Uniforms;

/// <summary>制式服装: every issue, what is due first on top.</summary>
internal sealed class ListUniforms(StaffDb db, IPersonnel personnel)
{
    internal sealed record Row(
        string Id,
        string PersonId,
        string PersonName,
        string Organisation,
        string Garment,
        string Name,
        ClimateZone Zone,
        int Pieces,
        string Unit,
        string Size,
        DateOnly IssuedOn,
        DateOnly DueOn,
        UniformState State
    );

    internal sealed record Filter(string? Person = null, Word<ClimateZone>? Zone = null);

    private static readonly ComputedList<Row> Table = new("uniforms", "制式服装", row => [row.State.Tab()])
    {
        ["personName"] = new("姓名", row => row.PersonName, 12),
        ["state"] = new("状态", row => row.State.InChinese(), 10),
        ["organisation"] = new("单位", row => row.Organisation),
        ["name"] = new("品种", row => row.Name, 22),
        ["pieces"] = new("数量", row => row.Pieces, 8),
        ["size"] = new("号型", row => row.Size, 10),
        ["zone"] = new("气候区", row => row.Zone.InChinese(), 10),
        ["issuedOn"] = new("配发日期", row => row.IssuedOn, 12),
        ["dueOn"] = new("换发日期", row => row.DueOn, 12),
    };

    public static async Task<Ok<Page<Row>>> Handle([AsParameters] ListQuery query, [AsParameters] Filter filter, ListUniforms list, CancellationToken stop) =>
        TypedResults.Ok(Table.Page(await list.Rows(query, filter, stop), query));

    public static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        [AsParameters] SheetRequest sheet,
        ListUniforms list,
        CancellationToken stop
    ) => await Table.Export(await list.Rows(query, filter, stop), query, sheet, stop);

    private async Task<List<Row>> Rows(ListQuery query, Filter filter, CancellationToken stop)
    {
        var (today, people) = (db.Today, await personnel.Asked(filter.Person, query, stop));
        var ids = people.ConvertAll(person => person.Id);
        var issues = (await db.UniformIssues.AsNoTracking().Where(each => EF.Parameter(ids).Contains(each.PersonId)).ToListAsync(stop)).ToLookup(each =>
            each.PersonId
        );
        return
        [
            .. from person in people
            from issue in issues[person.Id]
            where (filter.Zone is null || issue.Zone == filter.Zone.Value.Value) && query.Says(person.Name, issue.Name)
            where !(issue.IssuedOn < query.From) && !(issue.IssuedOn > query.To)
            let state = StateOf(issue, issues[person.Id], today)
            orderby state, issue.DueOn, person.Id, issue.Garment
            select new Row(
                issue.Id,
                person.Id,
                person.Name,
                person.Organisation,
                issue.Garment,
                issue.Name,
                issue.Zone,
                issue.Pieces,
                issue.Unit,
                issue.Size,
                issue.IssuedOn,
                issue.DueOn,
                state
            ),
        ];
    }

    private static UniformState StateOf(UniformIssue issue, IEnumerable<UniformIssue> his, DateOnly today) =>
        his.Any(other => other.Garment == issue.Garment && other.IssuedOn > issue.IssuedOn) ? UniformState.Replaced
        : issue.DueOn <= today ? UniformState.Due
        : issue.DueOn <= today.AddDays(QualificationTerms.Ahead) ? UniformState.Soon
        : UniformState.Worn;
}
