using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Samples;
using Qingjian.Platform.Documents.Papers;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Samples;

public sealed class ReportCoverTests
{
    [Fact]
    public void The_cover_of_each_report_says_whether_that_report_was_corrected_and_when_it_was_told()
    {
        var record = new Inspection
        {
            Id = "record",
            Number = "检1号",
            TaskId = "task",
            ThreadId = "thread",
            Target = "甲厂",
            Division = "611002",
            Crew = [],
            LeadPersonId = "li",
            SecondPersonId = "wang",
            Content = new(),
        };
        var sample = new FieldSample
        {
            Id = "sample",
            Division = record.Division,
            InspectionId = record.Id,
            InspectionNumber = record.Number,
            Target = record.Target,
            Bottle = "W1",
            Seal = "F1",
            Point = "总排口",
            Factors = "氨氮",
            TakenBy = "李明",
            OfficerIds = [],
            Holder = "李明",
            Reports = [new("监1号", new(2026, 3, 2), "氨氮 9", [], default), new("监2号", new(2026, 3, 5), "氨氮 6", [], default)],
            Notices = [new("监1号", "张三", new(2026, 3, 3), "当面告知", [])],
        };

        ReadCover(0).ShouldBe(("氨氮 9\n（本报告已被其后的报告更正）", "2026年3月3日告知张三，当面告知"));
        ReadCover(1).ShouldBe(("氨氮 6", "尚未告知"));

        (string, string) ReadCover(int at)
        {
            var rows = SamplePapers.BuildReportCover(record, sample, sample.Reports[at], "生态环境局").Blocks.OfType<Form>().Single().Rows;
            var fields = rows.SelectMany(row => row.Fields).ToDictionary(field => field.Label, field => field.Value);
            return (fields["结果"], fields["结果告知"]);
        }
    }
}
