using Qingjian.Monitoring.Judging.Unjudged;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Judging.Unjudged;

/// <summary>Which values are expected to be judged, and how a row of unjudged days from 10 to 20 November grows.</summary>
public sealed class UnjudgedDayTests
{
    [Theory]
    [InlineData(10, 20, false, false, 10, 20, true)]
    [InlineData(12, 15, true, false, 10, 20, true)]
    [InlineData(9, 20, false, true, 9, 20, true)]
    [InlineData(10, 21, false, true, 10, 21, true)]
    [InlineData(5, 6, false, true, 5, 20, true)]
    [InlineData(25, 26, false, true, 10, 26, true)]
    [InlineData(9, 20, true, true, 9, 20, true)]
    [InlineData(21, 21, true, true, 21, 21, false)]
    public void A_row_grows_to_cover_new_days_and_a_waiver_of_the_past_ends_with_a_later_day(
        int first,
        int last,
        bool pastOnly,
        bool changed,
        int from,
        int until,
        bool waived
    )
    {
        var row = new UnjudgedFactor
        {
            SubjectId = "outlet",
            Code = "w01018",
            FirstDay = Day(10),
            LastDay = Day(20),
            WaivedBy = "工程师",
            WaivedWhy = "调试期间",
            PastOnly = pastOnly,
        };
        // A row that exists is changed without any service.
        new NoteUnjudged(null!, null!, null!, null!, null!, null!).ExtendDays(row, row.SubjectId, row.Code, Day(first), Day(last)).ShouldBe(changed);
        (row.FirstDay, row.LastDay).ShouldBe((Day(from), Day(until)));
        (row.WaivedBy is not null, row.WaivedWhy is not null, row.PastOnly).ShouldBe((waived, waived, pastOnly && waived));

        static DateOnly Day(int day) => new(2026, 11, day);
    }

    [Theory]
    [InlineData("w01018", true)] // COD
    [InlineData("a21026", true)] // sulphur dioxide
    [InlineData("a01010", true)] // blackness of smoke, among the codes of the weather
    [InlineData("a01012", false)] // temperature of the flue gas
    [InlineData("a19001", false)] // oxygen
    [InlineData("a21003", false)] // nitric oxide, a part of NOx
    [InlineData("w00000", false)] // flow
    [InlineData("z99999", false)]
    public void Only_a_pollutant_is_expected_to_have_a_limit(string code, bool expected) => UnjudgedFactor.IsPollutant(code).ShouldBe(expected);
}
