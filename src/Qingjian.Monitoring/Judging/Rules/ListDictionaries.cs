using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>The code lists, and the lines of one or all of them.</summary>
internal static class ListDictionaries
{
    internal sealed record Head(string Key, string Name, CodeKeeper Keeper, string Origin, string Change, string? Digest, int Count);

    internal sealed record Row(string Key, string Name, string Code, string Dictionary, string? Note);

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["name"] = new("名称", row => row.Name, 40),
        ["code"] = new("代码", row => row.Code, 20),
        ["dictionary"] = new("字典", row => row.Dictionary),
        ["note"] = new("说明", row => row.Note, 50),
    };

    public static void Map(IEndpointRouteBuilder app)
    {
        var lists = app.MapGroup("/api/dictionaries").WithTags("rules");
        lists.MapGet("/", Heads).Requires(Duty.ReadSettings);
        lists.MapGet("/entries", List).Requires(Duty.ReadSettings);
        lists.MapGet("/entries/export", Export).Requires(Duty.ReadSettings);
    }

    private static Ok<List<Head>> Heads(Dictionaries lists) =>
        TypedResults.Ok(lists.All().ConvertAll(list => new Head(list.Key, list.Name, list.Keeper, list.Origin, list.Change, list.Digest, list.Words.Count)));

    private static Ok<Page<Row>> List([AsParameters] ListQuery query, string? dictionary, Dictionaries lists) =>
        TypedResults.Ok(Found(query, dictionary, lists).ToPage(query));

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        string? dictionary,
        Dictionaries lists,
        CancellationToken stop
    )
    {
        var rows = Found(query, dictionary, lists);
        return await sheet.Answer(
            "数据字典",
            query,
            Columns,
            rows,
            new Act("dictionary.export", "list", "dictionaries", $"导出数据字典 {rows.Count} 条"),
            stop
        );
    }

    private static List<Row> Found(ListQuery query, string? dictionary, Dictionaries lists) =>
        [
            .. from list in lists.All()
            where string.IsNullOrEmpty(dictionary) || list.Key == dictionary
            from word in list.Words
            where query.Says(word.Name, word.Code, word.Note)
            select new Row($"{list.Key} {word.Code}", word.Name, word.Code, list.Name, word.Note),
        ];
}
