namespace Qingjian.Registry.Listings;

/// <summary>Corrects an entry mistake in the dates of a listing. The dates of a yearly list are its year.</summary>
internal static class CorrectListing
{
    public static Refusal? CheckDates(CorrectionContext<Listing> correction)
    {
        var (it, today) = (correction.Entity, correction.Work.Today);
        if (!correction.Changed(nameof(it.From), nameof(it.Until)))
            return null;
        if (it.From > it.Until || (correction.Changed(nameof(it.From)) && it.From > today))
            return Refusal.Of("correction-value", "列入日期不能晚于今天和截止日期。");
        if (it.State == ListingState.Removed && it.Until > today)
            return Refusal.Of("correction-value", "该企业已经移出。如本应仍在名单上，请重新提出列入，列入后再更正日期。");
        correction.RequireApproval("名单的期限决定抽查和检查的安排");
        correction.NoteConsequence(it.ListName, it.State == ListingState.Listed && it.Until < today ? "期限已经届满，随后自动移出" : "按更正后的起止日期认定");
        correction.NoteUnchanged("已经作出的抽查和检查", "不重新抽取");
        return null;
    }
}
