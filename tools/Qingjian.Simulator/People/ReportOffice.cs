using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>The head of enforcement keeps a board, has it as a weekly report, and asks the counties; two of them answer.</summary>
internal sealed class ReportOffice(Func<string, CancellationToken, Task<Person>> signIn, DateOnly day)
{
    private const string Board = "督办一览",
        Canvass = "电子督办办理情况调度";

    public async Task<bool> Work(CancellationToken ct)
    {
        var head = await signIn("zhidui", ct);
        var board = IdOf(await head.Get("api/boards", ct), Board) ?? await Arrange(head, ct);
        if (IdOf(await head.Get("api/board-schedules", ct), Board) is null)
            await head.Post("api/board-schedules", new { boardId = board, rhythm = "week" }, ct);
        var canvass = IdOf((await head.Get($"api/canvasses?q={Canvass}", ct)).GetProperty("items"), Canvass) ?? await Ask(head, ct);
        await Answer("shangzhou", canvass, "6", "夜间值守人手不足", ct);
        await Answer("luonan", canvass, "", "", ct);
        return true;
    }

    private static string? IdOf(JsonElement list, string title) =>
        list.EnumerateArray().Where(one => one.GetProperty("title").GetString() == title).Select(one => one.GetProperty("id").GetString()).FirstOrDefault();

    private static async Task<string> Arrange(Person head, CancellationToken ct)
    {
        object[] pieces =
        [
            Piece(4, 1, "figure", "count", "", "before"),
            Piece(4, 1, "figure", "exceedances", "", "before"),
            Piece(4, 1, "figure", "in-time-rate", "", "before"),
            Piece(6, 3, "map", "count", "county"),
            Piece(6, 3, "pie", "count", "class"),
            Piece(6, 3, "line", "count", "day"),
            Piece(6, 3, "pivot", "count", "county,state"),
        ];
        return (
            await head.Post(
                "api/boards",
                new
                {
                    version = 0,
                    title = Board,
                    period = "thisMonth",
                    pieces,
                },
                ct
            )
        ).GetProperty("id").GetString()!;
    }

    private static object Piece(int width, int height, string shape, string measures, string by, string compare = "none")
    {
        var question = new
        {
            dataset = "orders",
            measures,
            by,
            where = "",
            period = "thisYear",
            compare,
            share = true,
            rank = false,
            top = 0,
            shape,
        };
        return new
        {
            title = "",
            width,
            height,
            ownPeriod = false,
            block = "",
            question,
        };
    }

    private async Task<string> Ask(Person head, CancellationToken ct)
    {
        object[] columns =
        [
            new
            {
                kind = "counted",
                dataset = "orders",
                measure = "count",
            },
            new
            {
                kind = "counted",
                dataset = "orders",
                measure = "closed-rate",
            },
            new
            {
                kind = "number",
                title = "夜间巡查",
                unit = "次",
            },
            new { kind = "text", title = "存在的困难" },
        ];
        var request = new
        {
            title = Canvass,
            note = "夜间巡查指22时至次日6时的巡查。",
            from = day.AddDays(1 - day.Day),
            to = day,
            dueOn = day.AddDays(5),
            columns,
            areas = Array.Empty<string>(),
        };
        return (await head.Post("api/canvasses", request, ct)).GetProperty("id").GetString()!;
    }

    private async Task Answer(string name, string canvass, string patrols, string trouble, CancellationToken ct)
    {
        var county = await signIn(name, ct);
        var row = (await county.Get($"api/canvasses/{canvass}/table", ct)).GetProperty("rows")[0];
        if (row.GetProperty("state").GetString() != "waiting")
            return;
        var path = $"api/canvass-replies/{row.GetProperty("id").GetString()}";
        var version = (await county.Get(path, ct)).GetProperty("version").GetInt64();
        string[] texts = [.. row.GetProperty("prefilled").EnumerateArray().Take(2).Select(count => count.GetProperty("value").ToString()), patrols, trouble];
        await county.Post($"{path}/answer", new { version, cells = texts.Select(text => new { text }) }, ct);
    }
}
