using System.Text.Json;
using System.Text.Json.Nodes;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Validation;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Insight.Boards;
using Qingjian.Insight.DataRequests;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Platform.Messages;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Analysis;

/// <summary>Each story has months of its own, so that none counts the complaints of another.</summary>
[Drives(
    typeof(ManageBoards),
    typeof(ChooseHome),
    typeof(ManageSchedules),
    typeof(AskCounties),
    typeof(AnswerCanvass),
    typeof(SendBackReply),
    typeof(UrgeCanvass),
    typeof(CloseCanvass)
)]
public abstract class AnalysisTests(HostFixture host) : MessageScenes(host)
{
    [Fact]
    public async Task Time_before_the_first_record_is_unknown_and_a_week_is_not_compared_with_a_day()
    {
        using var city = await Host.As(Role.EnforcementLead);
        await Complain(city, 2025, 3, 3, "611002 noise", "611002 noise");
        Host.Clock.SetBeijing(2026, 1, 2);
        const string asked = "/api/analysis?dataset=complaints&period=lastYear&compare=yearBefore";

        var year = await city.GetAsync(asked).Done();
        Said(year, "words").ShouldBe("举报件数2件，去年同期没有数据可比。");
        Said(year, "notes").ShouldBe("本系统2024年3月1日启用，去年同期只有2024年3月1日以来的数据。没有数据的时间不按0计。");
        Before(await city.GetAsync($"{asked}&by=month").Done()).Take(4).ShouldBe([null, null, 1, 0]);
        Before(await city.GetAsync($"{asked}&by=county").Done()).ShouldAllBe(value => value == null);
        var sheet = await city.GetAsync("/api/evaluation?from=2025-01-01&to=2025-12-31").Done();
        var gauges = sheet.GetProperty("gauges").EnumerateArray().Where(each => each.GetProperty("head").Text("how") is "count" or "sum").ToList();
        gauges.ShouldNotBeEmpty();
        gauges.ShouldAllBe(each => each.GetProperty("before").GetProperty("value").ValueKind == JsonValueKind.Null);

        // Fifteen days from a Monday, against fifteen from a Sunday.
        Before(await city.GetAsync("/api/analysis?dataset=complaints&period=days&from=2025-03-03&to=2025-03-17&compare=before&by=week").Done())
            .ShouldBe([null, 0, null]);

        static IEnumerable<decimal?> Before(JsonElement answer) =>
            from row in answer.GetProperty("rows").EnumerateArray()
            let cell = row.GetProperty("cells")[0].GetProperty("before")
            select cell.ValueKind == JsonValueKind.Null ? null : cell.GetProperty("value").Deserialize<decimal?>();
    }

    [Fact]
    public async Task A_question_is_answered_in_numbers_and_words_and_each_number_opens_its_rows()
    {
        using var city = await Host.As(Role.EnforcementLead);
        await Complain(city, 2026, 10, 5, "611002 noise", "611021 noise", "611021 smell");
        await Complain(city, 2026, 10, 25, "611021 noise");
        await Complain(city, 2026, 11, 18, "611002 noise", "611002 noise", "611002 smell", "611002 smell", "611022 smoke", "611023 noise");
        const string asked = "/api/analysis?dataset=complaints&period=thisMonth";

        var answer = await city.GetAsync($"{asked}&measures=count,satisfaction&by=county&compare=before&share=true&rank=true&shape=map").Done();
        answer.Text("scope").ShouldBe("商洛市 · 2026年11月1日至11月18日 · 上期为2026年10月1日至10月18日");
        Said(answer, "words")
            .ShouldBe(
                "举报件数6件，比上期增加3件（增幅100%）。举报满意率没有数据。按区县看，商州区最高（4件，占66.7%），洛南县等4项最低（均为0件）。"
                    + "变化最大的是商州区，比上期增加3件（增幅300%）。"
            );
        var rows = answer.GetProperty("rows").EnumerateArray().ToList();
        rows.Select(row => $"{row.GetProperty("rank")}/{row.GetProperty("share").GetDouble()}")
            .ShouldBe(["1/66.7", "2/16.7", "2/16.7", "4/0", "4/0", "4/0", "4/0"]);
        foreach (
            var cell in rows.Take(4)
                .Select(row => row.GetProperty("cells")[0])
                .SelectMany(cell => new[] { cell.GetProperty("now"), cell.GetProperty("before") })
        )
            (await city.GetAsync($"/api{cell.Text("path")}").Done()).GetProperty("total").GetDecimal().ShouldBe(cell.GetProperty("value").GetDecimal());

        var pivot = (await city.GetAsync($"{asked}&by=county,kind&shape=pivot&top=1&where=kind:noise|smoke").Done()).GetProperty("plot");
        pivot
            .GetProperty("series")
            .EnumerateArray()
            .Select(each => $"{Value(each.GetProperty("cells")[0])}/{Value(each.GetProperty("total"))}")
            .ShouldBe(["2/3", "0/1"]);
        var rate = await city.GetAsync($"{asked}&measures=case-rate&by=kind&shape=pie&share=true").Done();
        rate.Text("shape").ShouldBe("bar");
        Said(rate, "notes").ShouldContain("不计算占比");

        // The same address in a county: its own numbers, and never a nought for a neighbour.
        using var county = await Host.As(Role.EnforcementOfficer, "611002");
        Said(await county.GetAsync($"{asked}&division=611000").Done(), "words").ShouldBe("举报件数4件。");
        foreach (var shape in new[] { "bar", "pie", "map" })
            (await county.GetAsync($"{asked}&by=county&shape={shape}").Done()).Text("shape").ShouldBe("figure");
        (await county.GetAsync($"{asked}&division=611022").Code()).ShouldBe("analysis-area");
        (await county.GetAsync("/api/analysis?dataset=complaints&period=days&from=0001-01-01&to=2026-01-01").Code()).ShouldBe("analysis-days");
        (await county.GetAsync("/api/analysis?dataset=unknown").Code()).ShouldBe("dataset-unknown");

        Sheets(await city.GetByteArrayAsync("/api/analysis/file?dataset=complaints&period=thisQuarter&by=kind&shape=pie"), charts: 1)
            .ShouldContain("举报件数10件");
        foreach (var template in BoardTemplates.All.Where(board => board.Id != BoardTemplates.OverviewId))
            Paper(await city.GetByteArrayAsync($"/api/boards/{template.Id}/file?period=thisYear")).ShouldNotContain("未能统计", customMessage: template.Id);
    }

    [Fact]
    public async Task A_board_is_shared_by_its_address_and_comes_by_mail_once_a_month_within_the_rights_of_who_asked()
    {
        using var city = await Host.As(Role.EnforcementLead);
        using var county = await Host.As(Role.EnforcementOfficer, "611002", personId: "reader-of-boards");
        await Complain(city, 2027, 1, 12, "611002 noise", "611021 noise");
        await Complain(city, 2027, 2, 3, "611002 noise", "611002 smell", "611021 noise");
        var question = JsonNode.Parse(
            """
            { "dataset": "complaints", "measures": "count", "by": "kind", "where": "", "period": "thisYear", "from": null, "to": null, "compare": "none",
              "share": false, "rank": false, "top": 0, "shape": "bar" }
            """
        );
        var piece = new
        {
            title = "",
            width = 6,
            height = 2,
            question,
            ownPeriod = false,
            block = "",
        };
        var wish = new
        {
            version = 0,
            title = "举报",
            period = "thisMonth",
            pieces = new[] { piece with { question = null, block = "near" } },
        };
        var id = (await city.PostAsJsonAsync("/api/boards", wish).Done()).Id();
        var (board, monthly) = ($"/api/boards/{id}", new { boardId = id, rhythm = "month" });
        (await county.PostAsJsonAsync("/api/board-schedules", monthly).Code()).ShouldBe("board-no-report");
        wish = wish with { version = 1, pieces = [piece with { width = 2 }, piece with { title = "本年累计", ownPeriod = true }] };
        (await county.PutAsJsonAsync(board, wish).Code()).ShouldBe("board-foreign");
        (await city.PutAsJsonAsync(board, wish with { pieces = [piece with { width = 13 }] }).Code()).ShouldBe("board-piece-size");
        await city.PutAsJsonAsync(board, wish).Done();
        (await city.PutAsJsonAsync(board, wish).Code()).ShouldBe("changed-by-other");
        (await county.GetStringAsync("/api/boards")).ShouldNotContain(id);
        await county.PutAsJsonAsync("/api/home-board", new { boardId = id }).Done();
        (await county.GetAsync("/api/home-board").Done()).Text("boardId").ShouldBe(id);

        using var mail = new SmtpReceiver();
        using var administrator = await Host.As(Role.SystemAdministrator);
        var channelId = await Channel(
            administrator,
            "email",
            new
            {
                host = "127.0.0.1",
                port = mail.Port,
                from = "qingjian@example.test",
            }
        );
        var listening = new
        {
            channelId,
            address = "county@example.test",
            kinds = new[] { MakeIssue.Message },
            leastLevel = "",
        };
        await Subscribe(county, listening);
        await Subscribe(city, listening with { address = "city@example.test" });
        var schedule = (await county.PostAsJsonAsync("/api/board-schedules", monthly).Done()).Id();
        (await county.PostAsJsonAsync("/api/board-schedules", monthly).Code()).ShouldBe("schedule-exists");

        await Complain(city, 2027, 3, 1, "611002 noise");
        await Task.WhenAll(Task.Run(Run<MakeDueIssues>), Task.Run(Run<MakeDueIssues>));
        await Run<MakeDueIssues>();
        var issues = await county.GetAsync("/api/board-issues").Done();
        issues.Each("items", "title").ShouldBe(["商州区举报（2027年2月）", "商州区举报（2027年1月）"]);
        var february = issues.GetProperty("items")[0];
        february.Each("sections", "text").ConvertAll(text => text[..7]).ShouldBe(["举报件数2件。", "举报件数3件。"]);
        var path = $"/board-issues/{february.Id()}";
        Paper(await county.GetByteArrayAsync($"/api{path}/file?format=docx")).ShouldContain("二、本年累计");
        Sheets(await county.GetByteArrayAsync($"/api{path}/file?format=xlsx"), charts: 2).ShouldContain("举报件数3件");
        (await city.GetAsync($"/api{path}/file").Refused()).Status.ShouldBe(404);
        await Host.DeliverEvents();
        await Send();
        await Send();
        mail.Mails.Count.ShouldBe(2);
        mail.Mails.ShouldAllBe(letter => letter.To.Contains("county@example.test"));
        mail.Mails.ShouldContain(letter => letter.Body.Contains(new Uri(Host.Address, path).ToString()));

        // Nothing is made in the name of somebody who is shut out; what was missed follows when he is back.
        Host.Clock.SetBeijing(2027, 4, 1);
        foreach (var (disabled, made) in new[] { (true, 2), (false, 3) })
        {
            await Shut(disabled);
            await Run<MakeDueIssues>();
            await Shut(false);
            (await county.GetAsync("/api/board-issues").Done()).GetProperty("total").GetInt32().ShouldBe(made);
            (await county.GetAsync("/api/board-schedules").Done())[0].Text("halted").Contains("账号已停用", StringComparison.Ordinal).ShouldBe(disabled);
        }
        await city.DeleteAsync(board).Done();
        (await county.GetAsync("/api/home-board").Done()).Text("boardId").ShouldBeEmpty();
        (await city.DeleteAsync($"/api/board-schedules/{schedule}").Refused()).Status.ShouldBe(404);
        await county.DeleteAsync($"/api/board-schedules/{schedule}").Done();
        await county.GetAsync($"/api{path}").Done();

        Task<int> Shut(bool disabled) =>
            Host.InScope(services =>
                services
                    .GetRequiredService<SignInDb>()
                    .Accounts.Where(account => account.PersonId == "reader-of-boards")
                    .ExecuteUpdateAsync(set => set.SetProperty(account => account.Disabled, disabled))
            );
    }

    [Fact]
    public async Task Counties_confirm_or_correct_what_was_counted_and_an_empty_answer_is_not_nought()
    {
        using var city = await Host.As(Role.EnforcementLead);
        await Complain(city, 2026, 3, 10, "611002 noise", "611002 smell", "611021 noise", "611022 noise");
        using var first = await Host.As(Role.EnforcementLead, "611002", organisationId: await Office("branch", "611002", "商州分局"));
        using var second = await Host.As(Role.EnforcementOfficer, "611021", organisationId: await Office("branch", "611021", "洛南分局"));
        using var silent = await Host.As(Role.EnforcementOfficer, "611022", organisationId: await Office("branch", "611022", "丹凤分局"));
        var wish = new
        {
            title = "三月举报办理",
            note = "",
            from = "2026-03-01",
            to = "2026-03-31",
            dueOn = "2026-03-12",
            areas = new[] { "611002", "611021", "611022" },
            columns = new object[]
            {
                new
                {
                    kind = "counted",
                    dataset = "complaints",
                    measure = "count",
                },
                new
                {
                    kind = "counted",
                    dataset = "complaints",
                    measure = "case-rate",
                },
                new
                {
                    kind = "number",
                    title = "出动车辆",
                    unit = "台次",
                },
                new { kind = "text", title = "=困难" },
            },
        };
        (await first.PostAsJsonAsync("/api/canvasses", wish).Code()).ShouldBe("canvass-areas");
        (await city.PostAsJsonAsync("/api/canvasses", wish with { columns = [wish.columns[0], wish.columns[0]] }).Code()).ShouldBe("canvass-columns");
        var canvass = $"/api/canvasses/{(await city.PostAsJsonAsync("/api/canvasses", wish).Done()).Id()}";
        var ids = (await city.GetAsync($"{canvass}/table").Done()).Each("rows", "id");
        var replies = ids.ConvertAll(id => $"/api/canvass-replies/{id}");
        var own = (await first.GetAsync($"{canvass}/table").Done()).GetProperty("rows").EnumerateArray().ShouldHaveSingleItem().GetProperty("prefilled")[0];
        Value(own).ShouldBe("2");
        (await first.GetAsync($"/api{own.Text("path")}").Done()).GetProperty("total").GetInt32().ShouldBe(2);
        (await first.Box("todo")).ShouldContain(ids[0]);
        (await first.GetAsync(replies[1]).Refused()).Status.ShouldBe(404);
        (await first.Take(canvass, "close").Code()).ShouldBe("guest-watches");

        (await Answer(city, 0, "2", "", "3").Code()).ShouldBe("canvass-own");
        await Answer(first, 0, "２", "", "3").Done();
        (await Answer(second, 1, "4", "", "若干").Refused())
            .Problem.GetProperty("errors")
            .EnumerateObject()
            .Select(field => field.Name)
            .ShouldBe(["cells.0", "cells.2"]);
        await Answer(second, 1, "5", "线下受理", "").Done();
        await city.Take(replies[1], "send-back", new { reason = "与台账不符" }).Done();
        (await Sums())[0].ShouldBe("2 不含2个无数据的地区");
        await Answer(second, 1, "4", "线下受理三件", "").Done();

        (await silent.Box("urged")).ShouldNotContain(ids[2]);
        await city.Take(canvass, "urge").Done();
        (await silent.Box("urged")).ShouldContain(ids[2]);
        Host.Clock.SetBeijing(2026, 3, 13);
        await Run<UrgeLateReplies>();
        await Run<UrgeLateReplies>();
        (await silent.GetAsync(replies[2]).Done()).Each("steps", "title").Count(title => title == "催报").ShouldBe(2);

        await Answer(first, 0, "2", "", "3").Done();
        (await city.GetAsync($"{canvass}/table").Done())
            .GetProperty("rows")
            .EnumerateArray()
            .Select(row => row.GetProperty("late").GetBoolean())
            .ShouldBe([false, false, true]);
        await city.Take(canvass, "close").Done();
        (await city.GetAsync($"{canvass}/table").Done()).Each("rows", "state").ShouldBe(["merged", "merged", "missed"]);
        (await Sums()).ShouldBe(["6 不含1个无数据的地区", "0 不含1个无数据的地区", "3 不含2个无数据的地区", " "]);
        var lines = (await city.GetStringAsync($"{canvass}/table/export?format=csv")).Split("\r\n");
        lines[0].ShouldContain(",'=困难,");
        lines[2].ShouldStartWith("洛南县,4,0,,人手不足,已汇总");
        lines[2].ShouldEndWith("举报件数（系统数1）：线下受理三件");
        lines[3].ShouldStartWith("丹凤县,,,,,未填报");

        // One county has no office, the other nobody in its office: their rows are the asker's alone.
        await Office("branch", "611024", "山阳分局");
        using var colleague = await Host.As(Role.EnforcementLead);
        canvass =
            $"/api/canvasses/{(await city.PostAsJsonAsync("/api/canvasses", wish with { dueOn = "2026-03-20", areas = ["611023", "611024"] }).Done()).Id()}";
        ids = (await city.GetAsync($"{canvass}/table").Done()).Each("rows", "id");
        replies = ids.ConvertAll(id => $"/api/canvass-replies/{id}");
        ids.ShouldBeSubsetOf(await city.Box("todo"));
        (await colleague.Box("todo")).Intersect(ids).ShouldBeEmpty();
        (await Answer(colleague, 0, "0", "电话了解", "2").Code()).ShouldBe("canvass-own");
        await Answer(city, 0, "0", "电话了解", "2").Done();
        await Answer(city, 1, "0", "电话了解", "5").Done();
        (await city.GetAsync(replies[0]).Done()).Each("steps", "title").ShouldContain(title => title.StartsWith("代为填报", StringComparison.Ordinal));
        (await Sums())[2].ShouldBe("7 ");

        Task<HttpResponseMessage> Answer(HttpClient who, int reply, string count, string reason, string cars) =>
            who.Take(replies[reply], "answer", new { cells = new[] { count, "0", cars, "人手不足" }.Select(text => new { text, reason }) });

        async Task<List<string>> Sums() =>
            [.. (await city.GetAsync($"{canvass}/table").Done()).GetProperty("sums").EnumerateArray().Select(sum => $"{Value(sum)} {sum.Text("note")}")];
    }

    private async Task Complain(HttpClient who, int year, int month, int day, params string[] complaints)
    {
        Host.Clock.SetBeijing(year, month, day);
        if (await Host.InScope(services => services.GetRequiredService<IOfficers>().ListBureaux(default)) is [])
        {
            await Office("bureau", "611000", "演示市生态环境局");
            // The records begin with this one.
            await Complain(who, 2024, 3, 1, "611002 noise");
            Host.Clock.SetBeijing(year, month, day);
        }
        foreach (var one in complaints)
            await who.PostAsJsonAsync(
                    "/api/complaints",
                    new
                    {
                        channel = "cityLine",
                        kind = one[7..],
                        division = one[..6],
                        place = "河边",
                        text = "扰民",
                    }
                )
                .Done();
    }

    private async Task<string> Office(string kind, string division, string name)
    {
        using var security = await Host.As(Role.SecurityAdministrator);
        var office = new
        {
            name,
            shortName = name,
            kind,
            division,
            closed = false,
            version = 0,
        };
        return (await security.PostAsJsonAsync("/api/organisations", office).Done()).Id();
    }

    private Task<bool> Run<TJob>()
        where TJob : IRecurringJob =>
        Host.InScope(async services =>
        {
            await services.GetRequiredService<TJob>().Run(default);
            return true;
        });

    private static string Value(JsonElement cell) => cell.GetProperty("value").ToString();

    private static string Said(JsonElement answer, string list) => string.Concat(answer.GetProperty(list).EnumerateArray());

    private static string Paper(byte[] file)
    {
        using var paper = WordprocessingDocument.Open(new MemoryStream(file), false);
        paper.MainDocumentPart!.ChartParts.SelectMany(chart => new OpenXmlValidator().Validate(chart)).Select(fault => fault.Description).ShouldBeEmpty();
        return paper.MainDocumentPart.Document!.InnerText.Replace("\u2060", "", StringComparison.Ordinal);
    }

    private static string Sheets(byte[] file, int charts)
    {
        using var book = SpreadsheetDocument.Open(new MemoryStream(file), false);
        new OpenXmlValidator().Validate(book).Select(fault => fault.Description).ShouldBeEmpty();
        book.WorkbookPart!.WorksheetParts.Sum(sheet => sheet.DrawingsPart?.ChartParts.Count() ?? 0).ShouldBe(charts);
        book.WorkbookPart.WorksheetParts.Where(sheet => sheet.DrawingsPart is not null)
            .ShouldAllBe(sheet => sheet.Worksheet!.SheetProperties!.PageSetupProperties!.FitToPage!.Value);
        return string.Concat(book.WorkbookPart.WorksheetParts.Select(sheet => sheet.Worksheet!.InnerText));
    }
}

[Trait("run", "quick")]
public sealed class AnalysisOnSqlite(SqliteHost host) : AnalysisTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class AnalysisOnPostgres(PostgresHost host) : AnalysisTests(host), IClassFixture<PostgresHost>;
