namespace Qingjian.Matters.Handbook.Loading;

/// <summary>修改登记内容: sets which law a draft is, and the days on which it is in force.</summary>
internal sealed class DescribeStatute(Statutes statutes, IInstallationArea area) : StatuteAct<DescribeStatute.Request>(area)
{
    internal sealed record Request(
        long Version,
        [FormField("全称", MaxLength = 100)] string Title,
        [FormField("施行日期", Hint = "该文本开始施行的日期。修改过的法规，填最后一次修改的施行日期")] DateOnly FirstDay,
        [FormField("是全文", Hint = "全文会替换同一天施行的原有文本；如不是全文，则只增加或替换其中的条文")] bool Whole,
        [FormField("最后有效日", Optional = true, Hint = "如已经废止，请填写废止日的前一天；如仍然有效，无需填写")] DateOnly? LastDay = null,
        [FormField("案由库中的简称", Optional = true, MaxLength = 100, Hint = "不填则按全称确定")] string? Name = null,
        [FormField("制定机关", Optional = true, MaxLength = 100)] string? Issuer = null,
        [FormField("题注或文号", Optional = true, MaxLength = StatuteHead.LongestNote)] string? Document = null
    ) : IRequest;

    /// <summary>Refuses first and last days that no law can have.</summary>
    public static Refusal? ValidateDays(DateOnly? first, DateOnly? last) =>
        first?.Year is < 1949 or > 2200 ? Refusal.OfField("statute-days", "firstDay", "施行日期的年份不正确，请改正。")
        : last < first || last?.Year > 2200 ? Refusal.OfField("statute-days", "lastDay", "最后有效日不能早于施行日期，年份也要正确，请改正。")
        : null;

    public override Task<Refusal?> Execute(StatuteText entity, Request request, UnitOfWork work)
    {
        if (ValidateDays(request.FirstDay, request.LastDay) is { } why)
            return Task.FromResult<Refusal?>(why);
        var title = StatuteNames.StripBrackets(request.Title);
        // If the name was derived from the old title, it is derived again from the new title.
        var nameOrTitle =
            UserInput.Text(request.Name) is { Length: > 0 } typed && (typed != entity.Name || typed != statutes.NameOf(entity.Title)) ? typed : title;
        if (statutes.NameOf(nameOrTitle) is not { Length: > 0 } name || title.Length == 0)
            return Task.FromResult<Refusal?>(Refusal.OfField("statute-name", "title", "请填写法规的全称。"));
        (entity.Title, entity.Name, entity.FirstDay, entity.LastDay, entity.Whole) = (title, name, request.FirstDay, request.LastDay, request.Whole);
        (entity.Issuer, entity.Document) = (UserInput.Text(request.Issuer), UserInput.Text(request.Document));
        entity.SetArticles(entity.Articles, work.Caller, work.Now);
        var until = request.LastDay is { } last ? $"，有效至{BeijingTime.InChinese(last)}" : "";
        work.AddHistory($"修改登记内容：{name}{(request.Whole ? "全文" : "节选")}，自{BeijingTime.InChinese(request.FirstDay)}起施行{until}");
        return Task.FromResult<Refusal?>(null);
    }
}
