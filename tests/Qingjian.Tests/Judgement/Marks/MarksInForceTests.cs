using FsCheck;
using FsCheck.Fluent;
using Qingjian.Judgement.Incineration;
using Qingjian.Judgement.Marks;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

/// <summary>The later edit wins, one condition at a time.</summary>
public class MarksInForceTests
{
    private static readonly DateTime Day = new(2026, 7, 1);
    private static readonly MarkCatalogue Waste = MarkCatalogueTests.Waste;

    private static PlacedMark Mark(string id, string code, double from, double to, double made) =>
        new(id, code, Day.AddHours(from), Day.AddHours(to), Day.AddHours(made));

    [Fact]
    public void The_mark_that_was_stored_later_holds_although_the_clock_was_set_back_but_that_of_a_logger_keeps_its_time()
    {
        PlacedMark first = Mark("a", "drying", 0, 10, 21) with { Position = 1 },
            second = Mark("b", "start-up", 0, 10, 20) with { Position = 2 };
        MarksInForce.ResolveOverlaps([first, second], Waste).ShouldHaveSingleItem().Id.ShouldBe("b");
        MarksInForce.ResolveOverlaps([first, Mark("logger", "start-up", 0, 10, 20)], Waste).ShouldHaveSingleItem().Id.ShouldBe("a");
        MarksInForce.ResolveOverlaps([first, second, Mark("logger", "drying", 0, 10, 22)], Waste).ShouldHaveSingleItem().Id.ShouldBe("logger");
    }

    [Fact]
    public void Of_two_overlapping_conditions_the_later_edit_holds_and_the_rest_of_the_earlier_stays()
    {
        var pieces = MarksInForce.ResolveOverlaps([Mark("a", "drying", 0, 10, 20), Mark("b", "start-up", 4, 6, 21)], Waste);
        pieces.Select(piece => (piece.Id, piece.From.Hour, piece.To.Hour)).ShouldBe([("a", 0, 4), ("b", 4, 6), ("a", 6, 10)]);
    }

    [Fact]
    public void Device_marks_lie_over_the_condition_and_cut_nothing() =>
        MarksInForce.ResolveOverlaps([Mark("a", "drying", 0, 10, 20), Mark("b", "maintenance", 4, 6, 21)], Waste).Count.ShouldBe(2);

    [Fact]
    public void What_passes_the_longest_event_of_a_power_plant_is_judged()
    {
        var power = Law.Book.MarksOn(["GB 13223-2011"], Law.Day)!;
        var granted = MarksInForce.ApplyAllowances([Mark("a", "grid-connection", 0, 12, 20), Mark("b", "stopped", 13, 20, 20)], power);
        granted.Select(piece => (piece.From.Hour, piece.To.Hour)).ShouldBe([(0, 8), (13, 20)]);
    }

    [Theory]
    [InlineData(8, "0-8")]
    [InlineData(3, "0-3 4-8")]
    [InlineData(0, "1-9")]
    public void A_mark_that_another_cuts_gets_the_longest_event_once(int cutAt, string exempt)
    {
        var power = Law.Book.MarksOn(["GB 13223-2011"], Law.Day)!;
        var pieces = MarksInForce.ResolveOverlaps([Mark("a", "grid-connection", 0, 18, 20), Mark("b", "stopped", cutAt, cutAt + 1, 21)], power);
        var granted = MarksInForce.ApplyAllowances(pieces, power).Where(piece => piece.Id == "a");
        string.Join(' ', granted.Select(piece => $"{piece.From.Hour}-{piece.To.Hour}")).ShouldBe(exempt);
    }

    [Fact]
    public void An_allowance_is_granted_in_order_of_time_and_begins_anew_with_the_year()
    {
        var catalogue = Waste with { Marks = [Waste.Find("fault")! with { Quota = new(5, AccountPeriod.Year) }] };
        var granted = MarksInForce.ApplyAllowances(
            [Mark("a", "fault", 0, 4, 9), Mark("b", "fault", 10, 14, 9), Mark("c", "fault", 24 * 200, 24 * 200 + 3, 9)],
            catalogue
        );
        granted.Select(piece => (piece.Id, (piece.To - piece.From).TotalHours)).ShouldBe([("a", 4d), ("b", 1d), ("c", 3d)]);
    }

    [Fact]
    public void No_minute_has_two_conditions_none_is_lost_and_the_order_of_arrival_does_not_matter() =>
        Prop.ForAll(Gen.Choose(0, 600).ListOf(3).ListOf(12).ToArbitrary(), picks =>
            {
                var codes = Waste.Marks.Where(mark => mark.Level == MarkLevel.Source).Select(mark => mark.Code).ToList();
                var marks = picks
                    .Select(
                        (pick, n) =>
                            new PlacedMark(
                                $"{n:D2}",
                                codes[pick[0] % codes.Count],
                                Day.AddMinutes(pick[0]),
                                Day.AddMinutes(pick[0] + pick[1]),
                                Day.AddMinutes(pick[2] % 5)
                            )
                    )
                    .ToList();
                var (one, other) = (MarksInForce.ResolveOverlaps(marks, Waste), MarksInForce.ResolveOverlaps(marks.AsEnumerable().Reverse(), Waste));
                var minutes = one.SelectMany(piece =>
                        Enumerable.Range(0, (int)(piece.To - piece.From).TotalMinutes).Select(minute => piece.From.AddMinutes(minute))
                    )
                    .ToList();
                var covered = marks
                    .SelectMany(mark => Enumerable.Range(0, (int)(mark.To - mark.From).TotalMinutes).Select(minute => mark.From.AddMinutes(minute)))
                    .Distinct()
                    .Count();
                return one.SequenceEqual(other) && minutes.Count == minutes.Distinct().Count() && minutes.Count == covered;
            })
            .Check(Config.QuickThrowOnFailure.WithMaxTest(60));

    [Fact]
    public void A_mark_without_factors_covers_all_and_one_without_length_covers_nothing()
    {
        var (all, dust) = (Mark("a", "drying", 3, 3, 20), Mark("a", "maintenance", 3, 3, 20) with { Factors = ["a34013"] });
        (all.Covers("a21026"), dust.Covers("a34013"), dust.Covers("a21026")).ShouldBe((true, true, false));
        MarksInForce.ResolveOverlaps([all, dust], Waste).ShouldBeEmpty();
    }
}
