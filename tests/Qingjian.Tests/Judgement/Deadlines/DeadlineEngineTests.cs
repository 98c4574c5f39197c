using Qingjian.Judgement;
using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Rules;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement;

public class DeadlineEngineTests
{
    private static DeadlineAnswer Ask(string key, string start, Func<DeadlineRequest, DeadlineRequest>? more = null, Rulebook? book = null)
    {
        var request = new DeadlineRequest(key, DateOnly.Parse(start));
        return (book ?? Law.Book).Deadlines.Compute(more?.Invoke(request) ?? request);
    }

    private static Deadline Known(string key, string start, Func<DeadlineRequest, DeadlineRequest>? more = null, Rulebook? book = null) =>
        Ask(key, start, more, book).ShouldBeOfType<DeadlineAnswer.Known>().Deadline;

    private static DateOnly Day(string text) => DateOnly.Parse(text);

    [Fact]
    public void The_working_names_start_limit_skipped_days_article_and_ruling()
    {
        var deadline = Known("statement", "2026-09-30");
        deadline.Working.ShouldBe([
            "起算事件：收到行政处罚事先告知书，2026年9月30日（星期三），当日不计，自次日起算",
            "期限：5个工作日",
            "10月1日至10月7日：国庆节不计",
            "10月10日：国庆节调休，上班，计入",
            "10月11日：周末不计",
            "届满日：2026年10月13日（星期二）；期限届满前不得作出决定",
            "依据：生态环境行政处罚办法第44条（原文核对）",
        ]);
        deadline.OpensOn.ShouldBe(Day("2026-10-14"));
        deadline.Provisional.ShouldBeFalse();
    }

    [Fact]
    public void An_extension_counts_in_its_own_days()
    {
        // The court decides in 7 working days; when it hears opinions, in 30 calendar days (强制法 art 58), here moved past the holiday.
        Known("court_ruling", "2025-09-08").End.ShouldBe(Day("2025-09-17"));
        var heard = Known("court_ruling", "2025-09-08", request => request with { Extensions = [new(1)] });
        heard.End.ShouldBe(Day("2025-10-09"));
        heard.Working.ShouldContain("改为30日（法院听取意见的）");
    }

    [Fact]
    public void An_agency_limit_shows_both_days_and_is_missed_only_after_the_shifted_one_U3()
    {
        var deadline = Known("decision", "2026-07-06");
        (deadline.RawEnd, deadline.WarnOn, deadline.End).ShouldBe((Day("2026-10-04"), Day("2026-10-04"), Day("2026-10-08")));
        deadline.IsOver(BeijingTime.StartOf(Day("2026-10-08"))).ShouldBeFalse();
        deadline.IsOver(BeijingTime.StartOf(Day("2026-10-09"))).ShouldBeTrue();
        deadline.Rulings.ShouldContain("U3");
        deadline.Working.ShouldContain(line => line.Contains("不是工作日，顺延至2026年10月8日", StringComparison.Ordinal));
    }

    [Fact]
    public void A_limit_on_power_over_the_party_is_never_moved_later_U3()
    {
        var deadline = Known("seizure", "2026-09-02");
        deadline.End.ShouldBe(Day("2026-10-02"));
        deadline.Working.ShouldContain("届满日遇非工作日不顺延");
    }

    [Fact]
    public void Extensions_count_from_the_unshifted_end_with_one_shift_at_the_very_end_U2()
    {
        // 90 days from 2026-01-05 end on 04-05 (a holiday); 30 more from that unshifted day end on 05-05 (a holiday).
        var deadline = Known("decision", "2026-01-05", request => request with { Extensions = [new(1, Day("2026-04-07"))] });
        deadline.RawEnd.ShouldBe(Day("2026-05-05"));
        deadline.Rulings.ShouldContain("U2");
        Known("decision", "2026-01-05", request => request with { Extensions = [new(1), new(2)] }).RawEnd.ShouldBe(Day("2026-01-05").AddDays(150));
    }

    [Theory]
    [InlineData("2026-04-05", true)]
    [InlineData("2026-04-07", true)]
    [InlineData("2026-04-08", false)]
    public void An_extension_is_in_time_up_to_the_shifted_last_day_U18(string asked, bool granted)
    {
        var answer = Ask("decision", "2026-01-05", request => request with { Extensions = [new(1, Day(asked))] });
        if (granted)
            answer.ShouldBeOfType<DeadlineAnswer.Known>();
        else
            answer.ShouldBeOfType<DeadlineAnswer.Refused>().Why.Code.ShouldBe("extension-late");
    }

    [Fact]
    public void Extensions_that_the_law_does_not_give_are_refused()
    {
        Ask("statement", "2026-03-02", request => request with { Extensions = [new(1)] })
            .ShouldBeOfType<DeadlineAnswer.Refused>()
            .Why.Code.ShouldBe("extension-not-listed");
        Ask("seizure", "2026-03-02", request => request with { Extensions = [new(1), new(1)] })
            .ShouldBeOfType<DeadlineAnswer.Refused>()
            .Why.Code.ShouldBe("extension-twice");
        Ask("decision", "2026-03-02", request => request with { Extensions = [new(2)] })
            .ShouldBeOfType<DeadlineAnswer.Refused>()
            .Why.Code.ShouldBe("extension-order");
    }

    [Fact]
    public void A_pause_that_the_law_does_not_list_is_refused_U5() =>
        Ask("decision", "2026-03-02", request => request with { Pauses = [new(Day("2026-03-10"), Day("2026-03-12"), "holiday")] })
            .ShouldBeOfType<DeadlineAnswer.Refused>()
            .Why.Code.ShouldBe("pause-not-listed");

    [Fact]
    public void Overlapping_pauses_count_once_and_nothing_before_the_start()
    {
        Known("decision", "2026-03-02", request =>
            request with
            {
                Pauses = [new(Day("2026-03-10"), Day("2026-03-25"), "hearing"), new(Day("2026-03-20"), Day("2026-03-30"), "appraisal")],
            }
        )
            .PausedDays.ShouldBe(20);
        Known("decision", "2026-03-02", request => request with { Pauses = [new(Day("2026-02-20"), Day("2026-03-05"), "hearing")] }).PausedDays.ShouldBe(2);
    }

    [Fact]
    public void A_pause_that_begins_on_the_shifted_last_day_is_ignored_U18()
    {
        // 2026-07-06 + 90 = 10-04, shifted to 10-08.
        Known("decision", "2026-07-06", request => request with { Pauses = [new(Day("2026-10-05"), Day("2026-10-20"), "hearing")] })
            .End.ShouldBe(Day("2026-10-08"));
        Known("decision", "2026-07-06", request => request with { Pauses = [new(Day("2026-10-04"), Day("2026-10-06"), "hearing")] })
            .RawEnd.ShouldBe(Day("2026-10-06"));
    }

    [Fact]
    public void A_pause_that_goes_on_keeps_the_clock_open()
    {
        var open = Ask("decision", "2026-03-02", request => request with { Pauses = [new(Day("2026-03-10"), null, "hearing")], AsOf = Day("2026-03-14") })
            .ShouldBeOfType<DeadlineAnswer.Open>();
        open.Why.Code.ShouldBe("deadline-paused");
        open.NotBefore.ShouldBe(Day("2026-06-05"));
        Known("decision", "2026-04-01", request => request with { Pauses = [new(Day("2026-08-10"), null, "hearing")], AsOf = Day("2026-09-01") })
            .End.ShouldBe(Day("2026-06-30"));
        Ask("decision", "2026-03-02", request => request with { Pauses = [new(Day("2026-03-10"), null, "hearing")] }).ShouldBeOfType<DeadlineAnswer.Refused>();
    }

    [Theory]
    [InlineData("2026-08-31", "2027-02-28")]
    [InlineData("2026-03-02", "2026-09-02")]
    public void Months_end_on_the_same_number_or_the_last_day_of_the_month(string start, string raw)
    {
        var answer = Ask("litigation", start);
        if (answer is DeadlineAnswer.Known(var deadline))
            deadline.RawEnd.ShouldBe(Day(raw));
        else
            answer.ShouldBeOfType<DeadlineAnswer.Open>().NotBefore.ShouldBe(Day(raw));
    }

    [Fact]
    public void The_worked_dates_of_execution_hold()
    {
        Known("pay_fine", "2026-03-02").End.ShouldBe(Day("2026-03-17"));
        Known("litigation", "2026-03-02").End.ShouldBe(Day("2026-09-02"));
        Known("court_enforcement", "2026-09-02").End.ShouldBe(Day("2026-12-02"));
    }

    [Fact]
    public void With_instalments_the_court_window_is_the_later_one_U17()
    {
        var deadline = Known("court_enforcement", "2026-03-02", request => request with { Extensions = [new(1, RestartFrom: Day("2026-06-30"))] });
        deadline.End.ShouldBe(Day("2026-09-30"));
        deadline.Rulings.ShouldContain("U17");
        Known("court_enforcement", "2026-06-30", request => request with { Extensions = [new(1, RestartFrom: Day("2026-03-02"))] })
            .End.ShouldBe(Day("2026-09-30"));
    }

    [Fact]
    public void Hours_are_exact_and_never_shift()
    {
        var start = BeijingTime.InstantOf(new DateTime(2026, 9, 30, 17, 30, 0));
        var deadline = Known("crime_deliver", "2026-09-30", request => request with { StartInstant = start });
        deadline.EndInstant.ShouldBe(start.AddHours(24));
        Ask("crime_deliver", "2026-09-30").ShouldBeOfType<DeadlineAnswer.Refused>().Why.Code.ShouldBe("deadline-instant");
    }

    [Fact]
    public void A_public_notice_is_effective_on_the_day_after_the_thirtieth_without_shift_U4()
    {
        var deadline = Known("service_public_notice", "2026-09-02");
        (deadline.End, deadline.OpensOn).ShouldBe((Day("2026-10-02"), Day("2026-10-03")));
    }

    [Fact]
    public void A_working_day_limit_beyond_the_calendar_is_refused_with_the_earliest_possible_day()
    {
        // 2027-12-28 to 12-31 are four workdays; the fifth cannot be earlier than 2028-01-01.
        var open = Ask("statement", "2027-12-27").ShouldBeOfType<DeadlineAnswer.Open>();
        open.NotBefore.ShouldBe(Day("2028-01-01"));
        open.Why.Code.ShouldBe("calendar-missing");
        open.Why.Message.ShouldContain("2028年工作日历未发布");
    }

    [Fact]
    public void A_calendar_limit_beyond_the_calendar_carries_its_unshifted_day()
    {
        var open = Ask("decision", "2027-11-22").ShouldBeOfType<DeadlineAnswer.Open>();
        open.NotBefore.ShouldBe(Day("2028-02-20"));
    }

    [Fact]
    public void Limits_on_power_and_hours_need_no_calendar()
    {
        Known("seizure", "2026-12-20").End.ShouldBe(Day("2027-01-19"));
        Known("limitation_general", "2026-12-20").End.ShouldBe(Day("2028-12-20"));
    }

    // 强制法 art 58: thirty calendar days from acceptance, shifted over the holidays, where the court hears opinions.
    [Fact]
    public void An_extension_counts_the_days_its_own_row_names() =>
        Law
            .Book.Deadlines.Compute(new DeadlineRequest("court_ruling", Day("2025-09-08")) { Extensions = [new ExtensionGrant(1, Day("2025-09-09"))] })
            .ShouldBeOfType<DeadlineAnswer.Known>()
            .Deadline.End.ShouldBe(Day("2025-10-09"));

    [Fact]
    public void On_a_provisional_year_the_date_is_known_and_marked()
    {
        var deadline = Known("statement", "2027-12-27", book: Law.Book.WithProvisionalYears(2028, 2028));
        (deadline.End, deadline.Provisional).ShouldBe((Day("2028-01-03"), true));
        deadline.Working.ShouldContain(line => line.StartsWith("暂定", StringComparison.Ordinal));
        Known("statement", "2027-09-30", book: Law.Book.WithProvisionalYears(2028, 2028)).Provisional.ShouldBeFalse();
    }

    [Fact]
    public void A_published_year_is_never_replaced_by_a_provisional_one() =>
        Law.Book.WithProvisionalYears(2026, 2027).Calendar.FindDay(Day("2026-10-10"))!.Value.ShouldBe(new CalendarDay(true, "国庆节调休", false));

    [Fact]
    public void Older_than_the_calendar_a_calendar_limit_is_computed_when_its_end_is_loaded_U16()
    {
        Known("decision", "2019-12-01").End.ShouldBe(Day("2020-03-02"));
        Ask("statement", "2019-12-30").ShouldBeOfType<DeadlineAnswer.Open>();
    }

    [Fact]
    public void An_unknown_key_and_a_rate_are_refused()
    {
        Ask("nothing", "2026-03-02").ShouldBeOfType<DeadlineAnswer.Refused>().Why.Code.ShouldBe("deadline-unknown");
        Ask("late_fee", "2026-03-02").ShouldBeOfType<DeadlineAnswer.Refused>().Why.Code.ShouldBe("deadline-is-rate");
    }

    [Fact]
    public void The_filing_of_a_decision_on_the_spot_rests_on_the_text() => Known("summary_filing", "2026-03-02").Trust.ShouldBe(Trust.Text);

    [Fact]
    public void Every_limit_of_the_table_can_be_computed()
    {
        foreach (var rule in Law.Book.DeadlinesOn(Day("2026-03-02"))!.All.Where(rule => rule.Calendar != DeadlineCalendar.Rate))
        {
            // A limit of several years has to end in a year whose calendar is known.
            var answer = Ask(rule.Key, rule.Key == "enforcement_stay" ? "2023-08-11" : "2026-03-02", request =>
                request with
                {
                    StartInstant = BeijingTime.StartOf(request.Start),
                }
            );
            (answer is DeadlineAnswer.Known).ShouldBeTrue(rule.Key);
        }
    }

    [Theory]
    [InlineData("2026-08-14", false, true, "limitation_general")]
    [InlineData("2026-08-15", false, true, "limitation_harm")]
    [InlineData("2025-01-01", true, false, "limitation_harm")]
    [InlineData("2026-09-01", false, false, "limitation_general")]
    public void The_law_of_the_day_the_act_ended_sets_the_limitation_U1(string ended, bool life, bool pollutes, string key) =>
        Limitation.KeyFor(Law.Book.Causes(Day("2026-09-01")), Day(ended), life, pollutes).ShouldBe(key);

    [Fact]
    public void A_limit_in_hours_is_over_only_after_its_last_instant()
    {
        var start = BeijingTime.InstantOf(new DateTime(2026, 9, 30, 17, 30, 0));
        var deadline = Known("crime_deliver", "2026-09-30", request => request with { StartInstant = start });
        (deadline.End, deadline.PausedDays).ShouldBe((Day("2026-10-01"), 0));
        (deadline.IsOver(start.AddHours(24)), deadline.IsOver(start.AddHours(24).AddSeconds(1))).ShouldBe((false, true));
        deadline.Working[^1].ShouldStartWith("依据：");
    }

    [Fact]
    public void A_party_is_warned_by_the_shifted_day_and_the_working_names_only_the_days_of_the_shift()
    {
        // Fifteen days from 6 March end on a Saturday.
        var deadline = Known("pay_fine", "2026-03-06");
        (deadline.RawEnd, deadline.WarnOn).ShouldBe((Day("2026-03-21"), Day("2026-03-23")));
        deadline.Working.Where(line => line.EndsWith("不计", StringComparison.Ordinal)).ShouldBe(["3月21日至3月22日：周末不计"]);
        deadline.Working.Count(line => line.StartsWith("适用处理规则U3", StringComparison.Ordinal)).ShouldBe(1);
        deadline.Citations.Count(citation => citation.Path == "calendar/2026.json").ShouldBe(1);
        Known("pay_fine", "2026-03-02").Working.ShouldNotContain(line => line.Contains("不是工作日", StringComparison.Ordinal));
    }

    [Fact]
    public void The_notice_of_a_hearing_is_counted_backwards_over_two_weekends()
    {
        var deadline = Known("hearing_notify", "2026-03-16");
        deadline.End.ShouldBe(Day("2026-03-05"));
        deadline.Working.ShouldContain("3月7日至3月8日、3月14日至3月15日：周末不计");
        Ask("hearing_notify", "2020-01-03").ShouldBeOfType<DeadlineAnswer.Open>().NotBefore.ShouldBeNull();
    }

    // The ninety days end on 7 April after their shift, the first extension on 6 May, and the second on 4 June.
    [Theory]
    [InlineData("2026-04-08", "2026-04-09", "2026-04-07", "第1次延长")]
    [InlineData("2026-04-07", "2026-05-07", "2026-05-06", "第2次延长")]
    [InlineData("2026-04-07", "2026-05-06", "2026-06-04", "依据：")]
    public void A_late_extension_on_file_lapses_and_so_does_the_one_that_builds_on_it(string first, string second, string end, string lastLine)
    {
        ExtensionGrant[] grants = [new(1, Day(first)), new(2, Day(second))];
        var deadline = Known("decision", "2026-01-05", request => request with { Extensions = grants, LateExtensionsLapse = true });
        deadline.End.ShouldBe(Day(end));
        deadline.Working[^1].ShouldStartWith(lastLine);
        deadline.Rulings.ShouldBeUnique();
    }

    [Fact]
    public void The_police_have_seven_or_thirty_days_instead_of_three_but_not_both()
    {
        Known("crime_filing", "2026-03-02", request => request with { Extensions = [new(1, Day("2026-03-06"))] }).End.ShouldBe(Day("2026-03-09"));
        Known("crime_filing", "2026-03-02", request => request with { Extensions = [new(2)] }).End.ShouldBe(Day("2026-04-01"));
        CodeOf(Ask("crime_filing", "2026-03-02", request => request with { Extensions = [new(1), new(2)] })).ShouldBe("extension-instead");
    }

    [Fact]
    public void A_restart_needs_its_day_and_a_pause_cannot_end_before_it_begins()
    {
        CodeOf(Ask("court_enforcement", "2026-03-02", request => request with { Extensions = [new(1)] })).ShouldBe("extension-restart");
        DeadlineAnswer PausedUntil(string day) =>
            Ask("decision", "2026-03-02", request => request with { Pauses = [new(Day("2026-03-10"), Day(day), "hearing")] });
        CodeOf(PausedUntil("2026-03-09")).ShouldBe("pause-backwards");
        PausedUntil("2026-03-10").ShouldBeOfType<DeadlineAnswer.Known>().Deadline.Rulings.ShouldNotContain("U5");
        PausedUntil("2026-03-11").ShouldBeOfType<DeadlineAnswer.Known>().Deadline.Rulings.ShouldContain("U5");
    }

    [Theory]
    [InlineData("decision", "150日")]
    [InlineData("seizure", "60日")]
    [InlineData("crime_filing", "3日")]
    public void The_longest_time_adds_the_extensions_and_not_what_replaces_the_limit(string key, string longest) =>
        Law.Book.DeadlinesOn(Law.Day)![key].LongestInChinese.ShouldBe(longest);

    [Theory]
    [InlineData("2026-03-02", 0, "2026-03-02", false)]
    [InlineData("2026-03-06", 1, "2026-03-09", false)]
    [InlineData("2026-09-30", 3, "2026-10-10", false)]
    [InlineData("2099-01-02", 2, "2099-01-04", true)]
    public void A_period_of_the_bureau_counts_workdays_and_beyond_the_calendar_every_day(string start, int count, string end, bool provisional)
    {
        Law.Book.Calendar.WorkdaysAfter(Day(start), count).ShouldBe((Day(end), provisional));
        Law.Book.Calendar.DueAfter(BeijingTime.StartOf(Day(start)), count).ShouldBe(BeijingTime.EndOf(Day(end)));
    }

    // No shipped limit in workdays has pauses, and no shipped table has a successor, so these tables are made up.
    private static Rulebook LoadOwnTables()
    {
        static LawFile Table(string from, int days) =>
            Law.File(
                $"deadlines/{from}.json",
                Law.Head(
                    "deadlines",
                    "deadlines",
                    from,
                    $$"""
                    "deadlines":[{"key":"own","name":"n","event_from_zh":"f","event_to_zh":"t","limit":{{days}},"unit":"day","calendar":"working",
                    "count_start":"next_day","side":"party","on_expiry_zh":"e","source_zh":"s","trust":"text",
                    "pauses":[{"reason":"hearing","name":"n","source_zh":"s","trust":"text"}],
                    "extensions":[{"step":1,"kind":"extend","limit":1,"unit":"day","calendar":"working","approver_zh":"a","condition_zh":"c",
                    "source_zh":"other","trust":"memory"}]}]
                    """
                )
            );
        var calendar = Law.File("calendar/2026.json", File.ReadAllText(Path.Combine(LawFolder.Shipped, "calendar", "2026.json")));
        var (book, faults) = Rulebook.Load([calendar, Table("2026-01-01", 5), Table("2026-04-01", 3)]);
        faults.ShouldBeEmpty();
        return book;
    }

    [Fact]
    public void A_pause_takes_only_its_workdays_out_of_a_limit_in_workdays_U5()
    {
        // From Thursday until before Tuesday: three workdays. So 3, 4, 10, 11 and 12 March count.
        PauseInterval[] pauses = [new(Day("2026-03-05"), Day("2026-03-10"), "hearing")];
        var deadline = Known("own", "2026-03-02", request => request with { Pauses = pauses }, LoadOwnTables());
        (deadline.End, deadline.PausedDays).ShouldBe((Day("2026-03-12"), 3));
    }

    [Fact]
    public void A_limit_that_a_paper_announced_keeps_its_length_when_the_law_changes()
    {
        var book = LoadOwnTables();
        Known("own", "2026-04-13", book: book).End.ShouldBe(Day("2026-04-16"));
        var announced = Known("own", "2026-04-13", request => request with { LawOn = Day("2026-03-31") }, book);
        announced.End.ShouldBe(Day("2026-04-20"));
        announced.Working[0].ShouldContain("文书所告知");
        Known("own", "2026-04-13", request => request with { LawOn = Day("2026-04-01") }, book).Working[0].ShouldStartWith("起算事件");
    }

    [Fact]
    public void A_deadline_is_trusted_as_little_as_its_weakest_source() =>
        Known("own", "2026-03-02", request => request with { Extensions = [new(1)] }, LoadOwnTables()).Trust.ShouldBe(Trust.Memory);

    private static string CodeOf(DeadlineAnswer answer) => answer.ShouldBeOfType<DeadlineAnswer.Refused>().Why.Code;
}
