using System.Globalization;
using Qingjian.Judgement.Deadlines;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>Every limit that counts days against dates that were worked out elsewhere, each under its article.</summary>
public class DateCasesTests
{
    private static readonly string[][] Rows =
    [
        .. File.ReadLines(Path.Combine(AppContext.BaseDirectory, "Judgement/Deadlines/testdata/date-cases.tsv"))
            .Where(line => line[0] != '#')
            .Skip(1)
            .Select(line => line.Split('\t')),
    ];

    private static readonly DeadlineTable Table = Law.Book.DeadlinesOn(new(2026, 1, 1))!;

    public static IEnumerable<object[]> Articles => Rows.DistinctBy(row => row[0]).Select(row => new object[] { row[1], row[0] });

    [Theory]
    [MemberData(nameof(Articles))]
    public void The_last_day_is_that_of_the_article(string article, string key)
    {
        Table[key].Source.ShouldBe(article);
        foreach (var row in Rows.Where(row => row[0] == key))
        {
            var asked = new DeadlineRequest(key, Day(row[3]))
            {
                Extensions = [.. Enumerable.Range(1, int.Parse(row[4], CultureInfo.InvariantCulture)).Select(step => new ExtensionGrant(step))],
                Pauses =
                [
                    .. row[5]
                        .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                        .Select(pause => pause.Split('/'))
                        .Select(pause => new PauseInterval(Day(pause[0]), Day(pause[1]), pause[2])),
                ],
            };
            Law.Book.Deadlines.Compute(asked).ShouldBeOfType<DeadlineAnswer.Known>().Deadline.End.ShouldBe(Day(row[6]), string.Join(' ', row));
        }
    }

    [Fact]
    public void No_limit_in_days_is_left_out()
    {
        Table
            .All.Where(rule => rule.Calendar is not (DeadlineCalendar.Clock or DeadlineCalendar.Rate))
            .Select(rule => rule.Key)
            .Except(Rows.Select(row => row[0]))
            .ShouldBeEmpty();
        Rows.Length.ShouldBeGreaterThanOrEqualTo(200);
    }

    private static DateOnly Day(string text) => DateOnly.Parse(text, CultureInfo.InvariantCulture);
}
