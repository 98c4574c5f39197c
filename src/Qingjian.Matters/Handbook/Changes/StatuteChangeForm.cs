using Qingjian.Matters.Handbook.Loading;

namespace Qingjian.Matters.Handbook.Changes;

/// <summary>What the legal desk says of a repeal or suspension, when it enters, edits or corrects the record.</summary>
internal sealed partial record StatuteChangeForm(
    [FormField("法规名称", MaxLength = 100, Example = "例如：地下水管理条例")] string Law,
    [FormField("变更类型")] LawStopKind Kind,
    [FormField("起始日期", Hint = "废止或暂停适用的第一天")] DateOnly FirstDay,
    [FormField("依据文件", MaxLength = 200, Hint = "决定的名称和文号")] string Document,
    [FormField("涉及条文", Optional = true, MaxLength = 200, Example = "例如：42、43", Hint = "不填则为整部法规")] string? Articles = null,
    [FormField("暂停截止日期", Optional = true, Hint = "尚未确定时不填，恢复适用后通过“更正”补填")] DateOnly? LastDay = null,
    [FormField("取代其法规", Optional = true, MaxLength = 100)] string? ReplacedBy = null,
    [FormField("以其为依据的文书照常制作", Optional = true, Hint = "不勾选时，引用该法规的程序文书将无法制作")] bool KeepsPapers = false,
    long Version = 0
) : IRequest
{
    [GeneratedRegex("^[0-9零一二三四五六七八九十百千第条至到~、,; -]*$")]
    private static partial Regex ArticleList { get; }

    /// <summary>Writes the form into a record and notes who did so. Returns the first fault, and then leaves the record as it was.</summary>
    public Refusal? WriteTo(StatuteChange change, Statutes statutes, Caller by, DateTimeOffset at)
    {
        var (law, typedArticles) = (statutes.NameOf(Law), StatuteNames.ToHalfWidth(UserInput.Text(Articles)));
        if (law.Length == 0)
            return Refusal.OfField("statute-name", "law", "请填写法规名称。");
        if ((CheckDays(law, statutes) ?? CheckArticles(typedArticles, statutes.FindVersion(law, FirstDay))) is { } fault)
            return fault;
        (change.Law, change.Kind, change.FirstDay, change.LastDay) = (law, Kind, FirstDay, LastDay);
        (change.Articles, change.Document) = (string.Join('、', SourceLine.ReadNumbers(typedArticles)), UserInput.Line(Document));
        change.ReplacedBy = Kind == LawStopKind.Repeal ? UserInput.Optional(StatuteNames.StripBrackets(ReplacedBy ?? "")) : null;
        (change.KeepsPapers, change.EnteredBy, change.EnteredByName, change.EnteredAt) = (KeepsPapers, by.PersonId, by.Name, at);
        return null;
    }

    private Refusal? CheckDays(string law, Statutes statutes)
    {
        if (FirstDay.Year is < 1949 or > 2200)
            return Refusal.OfField("statute-days", "firstDay", "起始日期的年份不正确，请改正。");
        if (statutes.Versions(law).FirstOrDefault() is { } oldest && FirstDay <= oldest.InForceFrom)
            return Refusal.OfField("statute-days", "firstDay", $"起始日期须晚于《{law}》的施行日期（{BeijingTime.InChinese(oldest.InForceFrom)}），请核对。");
        if (Kind == LawStopKind.Repeal && LastDay is not null)
            return Refusal.OfField("statute-days", "lastDay", "废止无需填写截止日期。如日后恢复适用，请选择“暂停适用”。");
        return LastDay < FirstDay ? Refusal.OfField("statute-days", "lastDay", "暂停截止日期不得早于起始日期。") : null;
    }

    private static Refusal? CheckArticles(string typed, Statute? text)
    {
        var numbers = SourceLine.ReadNumbers(typed);
        if (!ArticleList.IsMatch(typed) || numbers.Contains(0) || (typed.Length > 0 && numbers.Count == 0))
            return Refusal.OfField("statute-articles", "articles", "请只填写条号，例如“42、43”或“42至45”。如只涉及某一款、项，请导入修改后的文本。");
        return text is { Whole: true } && numbers.FindAll(number => text.FindArticle(number) is null) is [_, ..] unknown
            ? Refusal.OfField(
                "statute-articles",
                "articles",
                $"《{text.Id}》没有{StatuteText.FormatFirstFew(unknown.ConvertAll(each => $"第{each}条"))}，请核对。"
            )
            : null;
    }
}
