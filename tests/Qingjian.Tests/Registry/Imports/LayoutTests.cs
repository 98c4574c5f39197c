using System.Text;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Imports;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>What every import does with the layout of a table.</summary>
[Drives(typeof(ImportSheets))]
public abstract class LayoutTests(HostFixture host)
{
    [Fact]
    public async Task Three_rows_of_headings_and_a_firm_above_them_are_read_and_shown_as_they_came()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var csv = $"""
            排放口一览表
            企业名称：{scene.Name},,,填表日期：2026-01-05
            序号,基本情况,,,
            ,标识,,类别,
            ,排放口编号,排放口名称,介质,去向
            1,DA011,窑头,废气,大气
            填表人：王某
            """;
        var seen = await engineer.PostAsync("/api/imports/outlets/columns", Lists.Form(Encoding.UTF8.GetBytes(csv), "表.csv")).Done();
        seen.GetProperty("sheet")
            .GetProperty("rows")
            .EnumerateArray()
            .Select(row => row.GetProperty("part").GetString())
            .ShouldBe(["above", "above", "heading", "heading", "heading", "row", "left"]);
        seen.GetProperty("facts").EnumerateObject().Select(fact => fact.Value.GetString()).ShouldBe([scene.Name]);
        var batch = await Lists.AsPage(engineer, "outlets", csv);
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((1, 0), batch.ToString());
    }

    [Fact]
    public async Task Several_files_with_the_same_headings_are_one_list()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        using var form = Lists.Form(Outlet("DA021"), "一.csv");
        form.Add(new ByteArrayContent(Outlet("DA022")), "file", "二.csv");
        var batch = await engineer.PostAsync("/api/imports/outlets", form).Done();
        batch
            .GetProperty("rows")
            .EnumerateArray()
            .Select(row => $"{row.GetProperty("sheet")} {row.GetProperty("outcome")}")
            .ShouldBe(["一.csv added", "二.csv added"]);

        byte[] Outlet(string code) => Encoding.UTF8.GetBytes($"企业代码或名称,排放口编号,排放口名称,介质\n{scene.Name},{code},窑头{code},废气\n");
    }

    [Theory]
    [InlineData("折算浓度", true)]
    [InlineData("数据标记", true)]
    [InlineData("计量单位", true)]
    [InlineData("号牌种类", true)]
    [InlineData("有效期限", true)]
    [InlineData("填表人", false)]
    public async Task An_unread_column_that_may_change_the_meaning_holds_the_rows_that_fill_it_until_somebody_has_answered_once(string heading, bool holds)
    {
        var scene = await SupervisionScene.Kiln(host);
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var csv = $"企业代码或名称,排放口编号,排放口名称,介质,{heading}\n{scene.Name},DA031,甲,废气,有\n{scene.Name},DA032,乙,废气,\n";
        var batch = await Lists.Upload(engineer, "outlets", csv);
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("counts").GetProperty("waiting").GetInt32()).ShouldBe(holds ? (1, 1) : (2, 0));
        if (!holds)
            return;
        (await engineer.TakeIn(batch)).GetProperty("taken").GetInt32().ShouldBe(1);
        var options = batch.GetProperty("doubts")[0].GetProperty("options");
        var answers = new[]
        {
            new
            {
                column = -1,
                typed = heading,
                options,
                chosen = options[0],
            },
        };
        (await engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/settle", new { answers }).Done()).GetProperty("good").GetInt32().ShouldBe(1);
        (await Lists.Upload(engineer, "outlets", csv.Replace("DA03", "DA04"))).GetProperty("good").GetInt32().ShouldBe(2);
    }

    [Fact]
    public async Task A_heading_that_only_resembles_a_column_is_not_read_unasked()
    {
        using var engineer = await host.As(Role.MonitoringEngineer, "611000");
        var seen = await engineer
            .PostAsync("/api/imports/outlets/columns", Lists.Form(Encoding.UTF8.GetBytes("排放口编号,原排放口名称\nDA001,甲\n"), "表.csv"))
            .Done();
        var heading = seen.GetProperty("headings")[1];
        (heading.GetProperty("column").ValueKind, heading.GetProperty("likely").GetString()).ShouldBe((JsonValueKind.Null, "排放口名称"));
    }
}

[Trait("run", "full")]
public sealed class LayoutOnSqlite(SqliteHost host) : LayoutTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class LayoutOnPostgres(PostgresHost host) : LayoutTests(host), IClassFixture<PostgresHost>;
