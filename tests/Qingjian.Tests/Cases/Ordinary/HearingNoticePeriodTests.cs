using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

public sealed class HearingNoticePeriodTests
{
    [Fact]
    public void A_notice_may_be_served_until_seven_working_days_before_the_hearing_and_the_refusal_names_both_days()
    {
        var hearing = BeijingTime.StartOf(new DateOnly(2026, 10, 14)).AddHours(7);

        NoticeHearing.CheckNoticePeriod(hearing, new(2026, 9, 29), Law.Book, "请改期。").ShouldBeNull();
        NoticeHearing
            .CheckNoticePeriod(hearing, new(2026, 9, 30), Law.Book, "请改期。")
            .ShouldNotBeNull()
            .Message.ShouldEndWith("2026年10月14日举行的，最迟应于2026年9月29日送达通知。请改期。");
    }
}
