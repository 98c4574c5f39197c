using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Importing;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Imports;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Importing;

/// <summary>The layouts in which platforms export their values.</summary>
[Drives(typeof(SeriesHeadings))]
public abstract class ExportLayoutTests(HostFixture host)
{
    private const string Faults = "reported-faults-3";

    [Theory]
    [InlineData("时间|二氧化硫折算浓度(mg/m3)|SO₂|so2实测值|二氧化硫排放量(kg)|SO2-ZsAvg2", "监测时间|二氧化硫折算|||二氧化硫排放量|")]
    [InlineData("检测时间|烟尘|氧量|烟温|含湿量|标干流量(m3/h)|废气排放量(m3)|负荷", "监测时间|烟尘|氧气含量|烟气温度|烟气湿度|废气|废气排放量|-")]
    [InlineData("时间|COD|状态|氨氮|氨氮标记|Ph|状态|流量l/s|温度", "监测时间|化学需氧量|化学需氧量标记|氨氮|氨氮标记|pH值|pH值标记|污水|水温")]
    [InlineData("监控点|日期|时间|NOx|颗粒物|状态|工况标记", "排放口编号|监测时间|时刻|氮氧化物|烟尘|数据标记|工况标记")]
    [InlineData("时间|总磷（以P计）|总氮有效小时个数|氨氮人工标记|氨氮限值|氨氮修正值|进口COD", "监测时间|总磷|总氮有效小时数|氨氮人工标记|-||")]
    [InlineData("时间|监测项目|实测浓度|折算浓度|单位|数据标记|是否超标", "监测时间|监测因子|监测值|折算|单位|数据标记|-")]
    [InlineData("时间|1号炉SO2|2号炉SO2|流量|需氧量", "监测时间||||")]
    [InlineData("时间|状态|COD|状态|氨氮", "监测时间||化学需氧量||氨氮")]
    [InlineData("时间|SO2折算|NOx折算|状态|状态", "监测时间|二氧化硫折算|氮氧化物折算||")]
    public async Task A_heading_is_read_only_where_each_of_its_words_is_known(string headings, string read)
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var csv = $"{headings.Replace('|', ',')}\n{string.Join(',', headings.Split('|').Select(_ => "1"))}\n";
        var seen = await exports.Engineer.PostAsync("/api/imports/series/columns", Lists.Form(Encoding.UTF8.GetBytes(csv), "表.csv")).Done();
        string.Join(
                '|',
                seen.GetProperty("headings")
                    .EnumerateArray()
                    .Select(h => h.GetProperty("how").GetString() == "skipped" ? "-" : h.GetProperty("column").GetString())
            )
            .ShouldBe(read);
    }

    [Theory]
    [InlineData("", "2024-03-05 00|2024-03-05 01", "Hour", "05 00:00|05 01:00")]
    [InlineData("", "2024030507|2024030508", "Hour", "05 07:00|05 08:00")]
    [InlineData("", "2024-03-05 07~08|2024/3/5 23:00-24:00", "Hour", "05 07:00|05 23:00")]
    [InlineData("监测日期：2024年3月5日", "00～01|23～24", "Hour", "05 00:00|05 23:00")]
    [InlineData("日期,2024-03-05", "0时|1时", "Hour", "05 00:00|05 01:00")]
    [InlineData("2024年3月5日小时报表  打印日期：2024-03-09", "01:00|24:00", "Hour", "05 00:00|05 23:00")]
    [InlineData("监测月份：2024年3月", "5日|6日", "Day", "05 00:00|06 00:00")]
    [InlineData("", "2024-03-05 07:00|2024-03-05 07:10|2024-03-05 07:20", "Minute", "05 07:00|05 07:10|05 07:20")]
    [InlineData("", "45356|45356.0416666667", "Hour", "05 00:00|05 01:00")]
    public async Task Times_are_read_as_exports_write_them(string above, string times, string kind, string stored)
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        await exports.Import($"{above}\n时间,颗粒物\n{string.Concat(times.Split('|').Select(time => $"{time},3\n"))}", given: exports.Outlet("DA001"));
        (await exports.Stored(kind, "2024-03-01", "2024-04-01")).ShouldBe(stored.Split('|').Select(at => $"{at} a34013=3"));
    }

    [Theory]
    [InlineData("时间,颗粒物\n00～01,3\n", "该行未填写日期")]
    [InlineData("日期：2024-03-05\n时间,颗粒物\n00～06,3\n", "不是一个小时")]
    [InlineData("时间,颗粒物\n2024-03-05 00:00,3\n2024-03-06 00:00,3\n", "无法判断是日均值")]
    [InlineData("时间,COD\n2024-03-05 01:00,3\n", "不是该排放口的因子")]
    [InlineData("时间,颗粒物(ppm)\n2024-03-05 01:00,3\n", "不能换算")]
    [InlineData("时间,颗粒物,颗粒物修正值\n2024-03-05 01:00,3,9\n", "“颗粒物修正值”列未读取")]
    [InlineData("烟气折算浓度小时报表\n时间,颗粒物\n2024-03-05 01:00,3\n", "实测值还是折算值")]
    [InlineData("时间,脱硝前,,脱硝后\n,NOx,氧量,颗粒物\n2024-03-05 01:00,900,3,5\n", "列未读取")]
    [InlineData("时间,DA001,,DA002\n,NOx,SO2,颗粒物\n2024-03-05 01:00,9,3,5\n", "列未读取")]
    [InlineData("时间,监测项目,监测值\n2024-03-05 01:00,颗粒物(入口),3\n", "括号中还有其他说明")]
    [InlineData("日期：2024-03-05\n时间,颗粒物\n22:00,3\n23:00,3\n00:00,3\n", "跨过0点")]
    [InlineData("开始时间,结束时间,颗粒物\n2024-03-05 08:00,2024-03-06 08:00,3\n", "此类均值不能导入")]
    [InlineData("日均值报表\n时间,颗粒物\n2024-03-05 00:00:00,3\n", "无法判断是日均值")]
    [InlineData("导出于20240305\n时间,颗粒物\n01:00,3\n", "该行未填写日期")]
    [InlineData("单位：ppm\n时间,颗粒物\n2024-03-05 01:00,3\n", "不能换算")]
    [InlineData("时间,烟温,流速,数据状态,颗粒物,数据状态\n2024-03-05 01:00,50,9,D,3,N\n", "对应哪些因子")]
    [InlineData("日期：2024-03-05\n时间,颗粒物\n08:00,3\n15:00,3\n07:00,3\n", "跨过0点")]
    [InlineData("日均值报表\n时间,颗粒物\n2024-03-05 08:00,3\n", "标题写着日均值")]
    [InlineData("月均值报表\n时间,颗粒物\n2024-03-01,3\n", "标题写着月均值")]
    [InlineData("五分钟数据\n时间,颗粒物\n2024-03-05 08:00,3\n", "标题写着分钟")]
    [InlineData("时间,颗粒物\n2024-03-05 01:00,3\n注：表中均为折算值\n", "实测值还是折算值")]
    [InlineData("时间,数据状态,颗粒物,标记,SO2\n2024-03-05 01:00,D,3,N,20\n", "列未读取")]
    [InlineData("时间,SCR前,\n,NOx,颗粒物\n2024-03-05 01:00,900,5\n", "列未读取")]
    [InlineData("2024-03-05下载\n时间,颗粒物\n01:00,3\n", "该行未填写日期")]
    public async Task What_cannot_be_told_from_the_table_is_never_guessed(string csv, string fault)
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var batch = await exports.Check(csv, given: exports.Outlet("DA001"));
        (batch.GetProperty("good").GetInt32(), Lists.Faults(batch)[0].Contains(fault, StringComparison.Ordinal)).ShouldBe((0, true), Lists.Faults(batch)[0]);
    }

    [Theory]
    [InlineData("时间,折算浓度(mg/m3),,氧量\n,颗粒物,SO2,%\n2024-03-05 01:00,15,30,14\n", "05 01:00 a19001=14 a21026=/30 a34013=/15")]
    [InlineData("时间,实测浓度,,折算浓度,\n,颗粒物,SO2,颗粒物,SO2\n2024-03-05 01:00,1,2,3,4\n", "05 01:00 a21026=2/4 a34013=1/3")]
    [InlineData("时间,监测项目,监测值\n2024-03-05 01:00,颗粒物,3\n2024-03-05 01:00,颗粒物(折算),4\n", "05 01:00 a34013=3/4")]
    [InlineData("时间,监测项目,监测值\n2024-03-05 01:00,颗粒物(μg/m3),3000\n", "05 01:00 a34013=3")]
    [InlineData("小时报表（单位：μg/m3）\n时间,颗粒物,SO2(mg/m3),氧量\n2024-03-05 01:00,3000,20,10\n", "05 01:00 a19001=10 a21026=20 a34013=3")]
    [InlineData("时间,颗粒物实测,颗粒物折算\n2024-03-05 01:00,50,0\n", "05 01:00 a34013=50")]
    [InlineData("开始时间,结束时间,颗粒物\n2024-03-05 01:00,2024-03-05 02:00,3\n2024-03-05 02:00,2024-03-05 02:10,9\n", "05 01:00 a34013=3")]
    [InlineData("日期：2024-03-05\n时间,颗粒物\n23:00,3\n日期：2024-03-06\n00:00,4\n", "05 23:00 a34013=3|06 00:00 a34013=4")]
    [InlineData(
        "2024年3月5日日报\n时间,颗粒物\n01:00,3\n制表人：张三,日期：2024-03-09\n2024年3月6日日报\n时间,颗粒物\n01:00,4\n制表人：张三,日期：2024-03-09\n02:00,5\n",
        "05 01:00 a34013=3|06 01:00 a34013=4|06 02:00 a34013=5"
    )]
    [InlineData("时间,颗粒物\n2024-03-05 01:00,3\n时间,SO2\n2024-03-05 02:00,90\n", "05 01:00 a34013=3")]
    [InlineData("小时报表（μg/m3）\n时间,颗粒物\n2024-03-05 01:00,3000\n", "05 01:00 a34013=3")]
    [InlineData("2024年3月5日\n时间,颗粒物\n01:00,3\n2024年3月6日\n02:00,4\n", "05 01:00 a34013=3|06 02:00 a34013=4")]
    [InlineData("日期：2024-03-05\n时间,颗粒物\n单位：μg/m3\n01:00,3000\n", "05 01:00 a34013=3")]
    public async Task What_stands_above_beside_or_between_the_values_is_read_with_them(string csv, string stored)
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        await exports.Import(csv, given: exports.Outlet("DA001"));
        (await exports.Stored("Hour", "2024-03-01", "2024-04-01")).ShouldBe(stored.Split('|'));
    }

    [Theory]
    [InlineData("折算浓度报表\n时间,颗粒物,氧量\n2024-03-05 01:00,3,14\n", "折算值", "05 01:00 a19001=14 a34013=/3")]
    [InlineData("日期：2024-03-05\n时间,颗粒物\n22:00,2\n23:00,3\n00:00,4\n", "日期是开头那一天", "05 22:00 a34013=2|05 23:00 a34013=3|06 00:00 a34013=4")]
    [InlineData("日期：2024-03-05\n时间,颗粒物\n00:00,4\n23:00,3\n22:00,2\n", "日期是结尾那一天", "04 22:00 a34013=2|04 23:00 a34013=3|05 00:00 a34013=4")]
    [InlineData("时间,颗粒物,状态,烟温,流速,状态\n2024-03-05 01:00,3,N,50,9,D\n", "也管烟气温度", "05 01:00 a01011=9(D) a01012=50(D) a34013=3")]
    public async Task One_answer_settles_what_the_table_leaves_open(string csv, string answer, string stored)
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var batch = await exports.Check(csv, given: exports.Outlet("DA001"));
        await exports.Take(await exports.Settle(batch, batch.GetProperty("doubts").EnumerateArray().Single().Text("typed"), answer));
        (await exports.Stored("Hour", "2024-03-01", "2024-04-01")).ShouldBe(stored.Split('|'));
    }

    [Fact]
    public async Task A_second_table_for_another_outlet_does_not_go_to_the_first_and_a_stroke_takes_a_value_back()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var head = $"企业名称：{exports.Scene.Name}  排放口：";
        var batch = await exports.Check($"{head}DA001\n时间,颗粒物\n2024-03-05 01:00,3\n\n{head}DA009\n时间,颗粒物\n2024-03-05 02:00,90\n");
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("没有编号为DA009的排放口");
        foreach (var other in new[] { "时间,颗粒物\n二线窑尾\n2024-03-05 02:00,90", "时间,DA009,\n,颗粒物,SO2\n2024-03-05 02:00,90,1" })
            (await exports.Check($"{head}DA001\n{other}\n")).GetProperty("good").GetInt32().ShouldBe(0, other);
        await exports.Take(batch);
        await exports.Import($"{head}DA001\n时间,颗粒物\n2024-03-05 01:00,--\n2024-03-05 03:00,--\n");
        (await exports.Stored("Hour", "2024-03-01", "2024-04-01")).ShouldBe(["05 01:00 a34013="]);
    }

    [Fact]
    public async Task Four_rows_of_headings_with_marks_of_instrument_person_and_plant()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var batch = await exports.Import(
            """
            监控时间,污染物(μg/m3),,,,,生产设施工况标记
            ,颗粒物,,,,SO2,
            ,浓度,,自动监测设备维护标记,,,
            ,实测值,折算值,自动,人工,,
            2024-03-05 00,3000,4500,正常,--,20000(D),--
            2024-03-05 01,3000,4500,校准(C),--,20000,--
            2024-03-05 02,3000,4500,故障,正常,停运,--
            2024-03-05 03,3000,4500,N,--,20000,停运
            2024-03-05 04,3000,4500,St,--,,--
            最大值,3000,4500,,,20000,
            样本数,5,5,,,3,
            """,
            $"{exports.Scene.Name}_DA001_小时数据.csv"
        );
        batch.GetProperty("left").EnumerateArray().Select(each => each.GetString()).ShouldBe(["第10行“最大值”", "第11行“样本数”"]);
        (await exports.Stored("Hour", "2024-03-05", "2024-03-06")).ShouldBe([
            "05 00:00 a21026=20(D) a34013=3/4.5",
            "05 01:00 a21026=20 a34013=3/4.5(C)",
            "05 02:00 a21026=(F) a34013=3/4.5",
            "05 03:00 a21026=20(F) a34013=3/4.5(F)",
            "05 04:00 a34013=3/4.5(St)",
        ]);
    }

    [Fact]
    public async Task An_unknown_flag_is_asked_once_with_what_hangs_on_it_and_an_unread_column_once_for_good()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var csv = "时间,颗粒物,状态,SO2,状态,氧量,工单\n2026-03-05 01:00,50,JZ,20,N,10,a\n2026-03-05 02:00,10,N,20,JZ,10,\n2026-03-05 03:00,10,N,20,N,10,\n";
        var batch = await exports.Check(csv, given: exports.Outlet("DA001"));
        batch.GetProperty("doubts").EnumerateArray().Select(doubt => $"{doubt.GetProperty("typed")} {doubt.GetProperty("rows")}").ShouldBe(["JZ 2", "工单 1"]);
        batch.GetProperty("verdicts").GetProperty("overIfValid").GetProperty("JZ").GetInt32().ShouldBe(1);
        batch = await exports.Settle(await exports.Settle(batch, "JZ", "校准"), "工单", "不影响，不读这一列");
        await exports.Take(batch);
        (await exports.Stored("Hour", "2026-03-05", "2026-03-06"))[0].ShouldBe("05 01:00 a19001=10 a21026=20 a34013=50(C)");

        var next = await exports.Check(csv.Replace("03-05", "03-06").Replace("JZ", "N"), given: exports.Outlet("DA001"));
        next.GetProperty("good").GetInt32().ShouldBe(3);
    }

    [Fact]
    public async Task A_layout_is_remembered_for_the_same_headings_and_for_no_others()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        var file = Encoding.UTF8.GetBytes("时间,甲线,乙线\n2024-03-05 01:00,3,4\n");
        var mapping = """[{"at":0,"column":"监测时间"},{"at":1,"column":"烟尘折算"},{"at":2,"column":null,"skip":true}]""";
        var name = $"{exports.Scene.Name}DA001.csv";
        (await Lists.Upload(exports.Engineer, "series", file, name, new() { ["mapping"] = mapping })).GetProperty("good").GetInt32().ShouldBe(1);

        (await exports.Engineer.PostAsync("/api/imports/series/columns", Lists.Form(file, name)).Done()).GetProperty("fits").GetBoolean().ShouldBeTrue();
        await exports.Take(await Lists.Upload(exports.Engineer, "series", file, name));
        (await exports.Stored("Hour", "2024-03-05", "2024-03-06")).ShouldBe(["05 01:00 a34013=/3"]);
        var other = await exports
            .Engineer.PostAsync("/api/imports/series/columns", Lists.Form(Encoding.UTF8.GetBytes("时间,甲线\n2024-03-05 01:00,3\n"), name))
            .Done();
        other.GetProperty("headings")[1].GetProperty("column").GetString().ShouldBeNull();
    }

    [Fact]
    public async Task What_an_earlier_version_may_have_stored_wrongly_is_listed_until_it_is_imported_again()
    {
        using var exports = await Exports.Of(SupervisionScene.Kiln(host));
        await host.InScope(async services =>
        {
            var (db, registry) = (services.GetRequiredService<GatewayDb>(), services.GetRequiredService<RegistryDb>());
            db.Add(
                new PastReading
                {
                    OutletId = exports.Scene.OutletId,
                    Kind = Qingjian.Monitoring.Contract.PeriodKind.Hour,
                    Time = new(2024, 3, 9, 1, 0, 0, TimeSpan.FromHours(8)),
                    Division = "611002",
                    EnterpriseId = exports.Scene.EnterpriseId,
                    Flag = 'C',
                    Figures = new Dictionary<string, decimal> { ["a21026"] = 30, ["a34013"] = 4 },
                    MadeBy = "工程师",
                }
            );
            registry.Add(
                new ImportHeading
                {
                    Id = NewId.Make(),
                    Division = "611000",
                    Kind = "series",
                    Heading = "二氧化硫折算浓度（mg/m3）",
                    Column = "二氧化硫",
                    PersonId = "",
                }
            );
            await db.Commit(new AuditRecord("test.scene", "scene", "past", "布置场景"), default);
            await registry.Commit(new AuditRecord("test.scene", "scene", "past", "布置场景"), default);
            return true;
        });
        (await Suspects()).ShouldBe(["曾将“二氧化", "同一标记被写"], ignoreOrder: true);
        (await exports.Stored("Hour", "2024-03-09", "2024-03-10")).ShouldBe(["09 01:00 a21026=30(C) a34013=4(C)"]);

        await exports.Import("时间,二氧化硫折算浓度(mg/m3),状态,颗粒物,状态\n2024-03-09 01:00,30,C,4,N\n", given: exports.Outlet("DA001"));
        (await exports.Stored("Hour", "2024-03-09", "2024-03-10")).ShouldBe(["09 01:00 a21026=/30(C) a34013=4"]);
        (await Suspects()).ShouldBeEmpty();

        async Task<List<string>> Suspects() =>
            [
                .. (await exports.Engineer.GetAsync("/api/imports/series/suspects").Done())
                    .EnumerateArray()
                    .Select(each => each.GetProperty("why").GetString()![..6]),
            ];
    }

    [TheoryWithShared(Faults)]
    [InlineData(
        "series-flag-beside-each-factor.csv",
        "05 01:00 w01001=7.1 w01018=21 w21003=0.8|05 02:00 w01001=7.1 w01018=500(C) w21003=0.9|05 03:00 w01001=7.1 w01018=22 w21003=45(D)",
        3
    )]
    [InlineData("series-row-for-each-factor.csv", "06 01:00 w01018=21 w21003=45(D)|06 02:00 w01018=500(C) w21003=0.9", 2)]
    [InlineData("series-converted-only.csv", "09 01:00 a19001=13 a21026=/30 a34013=/4.5", 1)]
    [InlineData("series-two-heading-rows.xlsx", "05 00:00 a00000=16.667 a01012=52 a19001=13 a21002=40/60 a21026=20/30 a34013=3/4.5", 3)]
    [InlineData("series-daily-report.xlsx", "06 00:00 a00000=16.667 a01012=52 a01014=8 a19001=13 a21002=40/60 a21026=20/30 a34013=3/4.5", 24)]
    public async Task The_reported_tables_are_read_rightly(string name, string first, int hours)
    {
        var water = first.Contains('w', StringComparison.Ordinal);
        using var exports = await Exports.Of(water ? SupervisionScene.SewagePlant(host) : SupervisionScene.Kiln(host));
        var file = await File.ReadAllBytesAsync(SharedData.PathOf($"{Faults}/{name}"));
        if (name.EndsWith("csv", StringComparison.Ordinal))
            file = Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(file).Replace("演示丹凤古渡污水处理有限公司,总排放口", $"{exports.Scene.Name},DW001"));
        var batch = await exports.Check(file, name, exports.Outlet(water ? "DW001" : "DA001"));
        Lists.Faults(batch).ShouldBeEmpty();
        await exports.Take(batch);
        var stored = await exports.Stored("Hour", "2024-03-01", "2024-04-01");
        stored.Take(first.Split('|').Length).ShouldBe(first.Split('|'));
        stored.Count.ShouldBe(hours);
    }
}

[Trait("run", "full")]
public sealed class ExportLayoutOnSqlite(SqliteHost host) : ExportLayoutTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ExportLayoutOnPostgres(PostgresHost host) : ExportLayoutTests(host), IClassFixture<PostgresHost>;
