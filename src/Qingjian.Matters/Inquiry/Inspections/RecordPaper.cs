using Qingjian.Judgement.Causes;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The record as a paper (DOC04), made of what was sealed and nothing else.</summary>
[Issues(PaperCode.InspectionRecord)]
internal static class RecordPaper
{
    public static PaperContent Of(
        Inspection record,
        string title,
        string agency,
        IReadOnlyList<InspectionPhoto> photos,
        IReadOnlyList<InspectionAmendment> amendments,
        IReadOnlyDictionary<string, byte[]> pictures
    ) =>
        new(
            PaperCode.InspectionRecord,
            agency,
            title,
            record.Number,
            [
                .. record.Sheet is { } sheet ? SignedSheet.Read(sheet).BuildBlocks(record.Content) : BuildMainText(record, photos),
                .. BuildClosing(record, amendments, pictures),
                .. BuildPhotoSheets(photos, pictures),
            ]
        )
        {
            SignedOnEachPage = FindPartySignature(record) is null ? "被检查人" : null,
        };

    private static IEnumerable<Block> BuildMainText(Inspection record, IReadOnlyList<InspectionPhoto> photos) =>
        [
            .. BuildHeader(record),
            .. BuildFindings(record),
            .. BuildAttachments(record, photos).SelectMany((part, at) => part.Blocks.Prepend(Heading($"附{ChineseNumber.Of(at + 1)}、{part.Title}"))),
        ];

    private static IEnumerable<Block> BuildHeader(Inspection record)
    {
        var c = record.Content;
        yield return new Form([
            new([new("检查时间", FormatTime(record.StartedAt) + (record.EndedAt is { } end ? $" 至 {FormatTime(end)}" : " 起，尚未结束"))]),
            new([new("检查地点", c.Place)], 2),
            .. BuildPartyRows(c)
                .Select(row => row.Where(cell => cell.Value.Trim().Length > 0).ToList())
                .Where(row => row.Count > 0)
                .Select(row => new FormRow(row)),
            new([new("检查人", string.Join("\n", record.Crew.Select(o => $"{o.Name}（执法证号：{o.Certificate}）{o.Unit}")))], 2),
            new([new("记录人", string.Join("、", record.Crew.Where(o => o.PersonId == (record.SealedBy ?? record.LeadPersonId)).Select(o => o.Name)))]),
        ]);
        yield return Heading("一、出示证件和告知");
        yield return Body(
            $"{FormatOptionalTime(c.CertificateShownAt)}，检查人出示执法证件；{FormatOptionalTime(c.RightsReadAt)}，告知被检查人申请回避、陈述申辩的权利和配合检查的义务。"
                + $"{(c.PartyConfirmed == true ? "被检查人确认看过证件、听清权利义务。" : $"被检查人没有确认：{c.ConfirmationNote}")}"
        );
        if (c.WithdrawalAsked || (c.RightsReadAt ?? c.WithdrawalOfferedAt) is not null)
            yield return Body(c.WithdrawalAsked ? $"被检查人申请回避：{c.WithdrawalNote}" : "被检查人未申请回避。");
        if (c.NoticeHandedAt is { } handed)
            yield return Body($"{FormatTime(handed)}，向现场负责人{c.SiteContact}当面送达《行政检查通知书》。");
    }

    // Empty fields are left out, so that the record does not imply that the party has no such detail.
    private static Field[][] BuildPartyRows(RecordContent c)
    {
        var words = PartyWords.Of(c.PartyForm);
        return
        [
            [new("被检查人", c.PartyName), c.PartyForm is { } form ? new("类别", form.InChinese()) : new("信用代码", c.CreditCode)],
            [new("信用代码", c.PartyForm is null ? "" : c.CreditCode), new(c.PartyForm is null ? "法定代表人" : words.Representative, c.LegalRepresentative)],
            [new(c.PartyForm == PartyForm.NaturalPerson ? "本人身份证件号码" : "经营者身份证件号码", c.PartyIdentity ?? "")],
            [new(words.Address, c.PartyAddress)],
            [new("现场负责人", $"{c.SiteContact}{(c.SiteContactDuty.Length > 0 ? $"（{c.SiteContactDuty}）" : "")}")],
            [new("身份证件", c.SiteContactIdentity), new("电话", c.SiteContactPhone)],
        ];
    }

    private static IEnumerable<Block> BuildFindings(Inspection record)
    {
        var c = record.Content;
        (string Title, string Text)[] parts =
        [
            ("二、建设和生产情况", c.Production),
            ("三、环保手续", c.Permits),
            ("四、产污和治污设施运行情况", c.Treatment),
            ("五、违法情况", c.Violation),
            ("六、采样及拍摄情况", c.Sampling),
            ("七、现场措施", TextOr(c.Measures, "无")),
            ("八、其他", TextOr(c.Other, "无")),
        ];
        foreach (var (title, text) in parts)
        {
            yield return Heading(title);
            yield return Body(TextOr(text, "未填写"));
        }
    }

    // Only the attachments that exist are numbered, because a gap would look like a missing page.
    private static IEnumerable<(string Title, IEnumerable<Block> Blocks)> BuildAttachments(Inspection record, IReadOnlyList<InspectionPhoto> photos)
    {
        var c = record.Content;
        if (record.Checklist is { } list && c.Answers.Count > 0)
            yield return (
                $"{list.Title}（第{list.Version}版）",
                list.ListAsked(c.Answers)
                    .Where(each => each.Answer is { Answer.Length: > 0 })
                    .Select(
                        (each, at) =>
                            Body(
                                $"{at + 1}．{each.Question.Question}：{each.Question.DescribeAnswer(each.Answer!)}"
                                    + (each.Answer!.Note.Length > 0 ? $"。{each.Answer.Note}" : "")
                            )
                    )
            );
        if (c.Measurements.Count > 0)
            yield return (
                "现场测量",
                c.Measurements.Select(m =>
                    Body($"{m.Point}，{m.Item}：{m.Value} {m.Unit}（{m.Method}，{FormatTime(m.At)}）{m.Gauging?.CheckCalibration(m.At)}")
                )
            );
        if (c.Samples is [_, ..])
            yield return (
                "样品",
                c.Samples.Select(s => Body($"{s.Point}，{FormatTime(s.At)}采样，样品编号{s.Bottle}，封条号{s.Seal}，测定{s.Factors}。{s.Details?.Describe()}"))
            );
        if (c.PutRight is [_, ..])
            yield return (
                "当场改正",
                c.PutRight.Select(p =>
                    Body($"{p.What.TrimEnd('。')}。{FormatTime(p.At)}改正，改正前后的照片摘要 {ShortenDigest(p.Before)}、{ShortenDigest(p.After)}。")
                )
            );
        if (photos.Count > 0)
            yield return (
                "照片和录像目录",
                photos.Select(
                    (p, at) =>
                        Body(
                            $"{at + 1}．{p.Subject}，证明{p.Proves.TrimEnd('。')}。{FormatTime(p.TakenAt)}，{p.Place}，拍摄人{p.TakenByName}，原件摘要 {p.Sha256[..16]}。"
                        )
                )
            );
        foreach (var interview in c.Interviews)
            yield return (
                $"询问{interview.Person}（{TextOr(interview.Duty, "职务未登记")}）",
                interview
                    .Rows.Select(row => Body($"问：{row.Asked}\n答：{row.Answered}"))
                    .Prepend(Body($"{FormatOptionalTime(interview.From)}至{FormatOptionalTime(interview.To)}，{interview.Place}。已告知权利义务。"))
            );
    }

    // 照片页 (photo sheets), placed after the signatures. What each photo shows is stated in the signed catalogue.
    private static IEnumerable<Block> BuildPhotoSheets(IReadOnlyList<InspectionPhoto> photos, IReadOnlyDictionary<string, byte[]> pictures)
    {
        if (photos.Count == 0)
            yield break;
        yield return Heading("现场照片");
        foreach (var (p, index) in photos.Select((p, i) => (p, i + 1)))
        {
            var shown = p.ShownFileId ?? p.FileId;
            yield return new Photo(
                pictures.GetValueOrDefault(shown),
                [
                    $"{index}．{(pictures.Count > 0 && !pictures.ContainsKey(shown) ? "（录像或者无法排入的照片，见原件）" : "")}{p.Subject}：{p.Proves.TrimEnd('。')}。",
                    $"{FormatTime(p.TakenAt)}　{p.Place}　拍摄人{p.TakenByName}",
                ],
                shown
            );
        }
    }

    private static IEnumerable<Block> BuildClosing(
        Inspection record,
        IReadOnlyList<InspectionAmendment> amendments,
        IReadOnlyDictionary<string, byte[]> pictures
    )
    {
        yield return new Paragraph("（以下空白）", ParagraphKind.Flush);
        foreach (var signature in record.Signatures)
            if (signature.FileId is { } file && pictures.TryGetValue(file, out var picture))
            {
                yield return new SignedLine($"{DescribeRole(signature)}（签名）：{signature.Name} ", picture, After: "");
                yield return new SignatureLines([FormatTime(signature.At)]);
            }
            else
                yield return new SignatureLines(FormatSignature(signature));
        var unsigned = record
            .Content.Interviews.Select(interview => interview.Person.Trim())
            .Except(record.Signatures.Select(s => s.Name))
            .Where(name => name != record.Content.SiteContact.Trim());
        foreach (var name in unsigned)
            yield return new SignatureLines([$"被询问人{name}（签名）："]);
        if (FindPartySignature(record) is not { } party)
            yield return new SignatureLines(["每页均须由被检查人签名并注明日期。"]);
        else if (!party.Refused)
            yield return new Paragraph("被检查人的签名是对笔录全文作出的电子签名。本件按该文本排版打印，分页与签名时的屏幕显示不同。", ParagraphKind.Note);
        if (record.Sha256 is { } digest)
            yield return new Paragraph(
                $"本笔录{DescribeSealing(record)}，电子签名图像与内容摘要一并存证。内容摘要（SHA-256）：\n{digest}"
                    + (record.SheetSha256 is { } read ? $"\n在手机上阅读并签名的文本的摘要：\n{read}" : ""),
                ParagraphKind.Note
            );
        foreach (var a in amendments)
            yield return new Paragraph(
                $"第{a.Ordinal}次补正（{FormatTime(a.At)}，{a.ByName}）：{a.Text.TrimEnd('。')}。理由：{a.Reason.TrimEnd('。')}。",
                ParagraphKind.Note
            );
    }

    /// <summary>Says when a sealed record became final. A phone may reach the server long after the last signature.</summary>
    public static string DescribeSealing(Inspection record) =>
        record is { Sheet: not null, Signatures.Count: > 0 }
            ? $"于{FormatTime(record.Signatures.Max(each => each.At))}在手机上签署完毕，{FormatTime(record.SealedAt!.Value)}存入本机关的服务器"
            : $"于{FormatTime(record.SealedAt!.Value)}封存";

    private static Signature? FindPartySignature(Inspection record) => record.Signatures.Find(each => each.Role == SignatureRole.Party);

    /// <summary>The time has a line of its own, because it does not fit beside a signature.</summary>
    internal static string[] FormatSignature(Signature s)
    {
        var role = DescribeRole(s);
        return s.Refused
            ? [$"{role}（拒绝签名）：{s.Name}。{s.Reason}　见证：{s.Witness}", FormatTime(s.At)]
            : [$"{role}（签名）：{s.Name}（{(s.Code is null ? "已电子签名" : "已在本人手机上扫码签名")}）", FormatTime(s.At)];
    }

    private static string DescribeRole(Signature s) =>
        s.Role switch
        {
            SignatureRole.Officer => "检查人",
            SignatureRole.Party => "被检查人",
            SignatureRole.Interviewee => "被询问人",
            _ => "见证人",
        };

    private static Paragraph Heading(string text) => new(text, ParagraphKind.Heading);

    private static Paragraph Body(string text) => new(text);

    private static string ShortenDigest(string digest) => digest[..Math.Min(16, digest.Length)];

    private static string TextOr(string text, string absent) => string.IsNullOrWhiteSpace(text) ? absent : text.Trim();

    private static string FormatOptionalTime(DateTimeOffset? at) => at is { } moment ? FormatTime(moment) : "时间未记录";

    public static string FormatTime(DateTimeOffset at) => BeijingTime.ClockOf(at).ToString("yyyy年M月d日H时m分", CultureInfo.InvariantCulture);
}
