namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>What a record still lacks before it can be sealed: the required fields of DOC04 and the marks of the case-file review.</summary>
internal static class SealCheck
{
    /// <summary>A thing that is missing or wrong.</summary>
    /// <param name="Field">Field of the page, e.g. <c>content.production</c>.</param>
    /// <param name="Message">What, and what to do, in Chinese.</param>
    internal sealed record Fault(string Field, string Message);

    public static IReadOnlyList<Fault> ListFaults(Inspection record, IReadOnlyList<InspectionPhoto> photos, DateTimeOffset now)
    {
        var c = record.Content;
        var faults = new List<Fault>();
        CheckTimes(record, c, now, faults);
        RequireText(c.Place, "content.place", "请填写检查地点。");
        RequireText(c.PartyName, "content.partyName", "请填写被检查人名称。");
        RequireText(c.SiteContact, "content.siteContact", "请填写现场负责人姓名。");
        RequireText(c.SiteContactDuty, "content.siteContactDuty", "请填写现场负责人的职务或与被检查人的关系。");
        if (IdentityNumber.IsMistyped(c.SiteContactIdentity))
            AddFault("content.siteContactIdentity", "现场负责人的身份证号码校验未通过，请对照证件核对。");
        if (c.PartyIdentity is { } number && IdentityNumber.IsMistyped(number))
            AddFault("content.partyIdentity", "被检查人的身份证号码校验未通过，请对照证件核对。");
        if (UserInput.IsMistypedPhone(c.SiteContactPhone))
            AddFault("content.siteContactPhone", "现场负责人的电话位数不正确，请核对。");
        if (c.CertificateShownAt is null)
            AddFault("content.certificateShownAt", "请记录出示执法证件（生态环境行政处罚办法第二十三条、第二十八条）。");
        if (c.RightsReadAt is null)
            AddFault("content.rightsReadAt", "请记录告知回避、陈述申辩权利和配合义务。");
        if (c.PartyConfirmed is null)
            AddFault("content.partyConfirmed", "请记录当事人是否确认已查看证件、知悉权利义务。");
        if (c.PartyConfirmed == false)
            RequireText(c.ConfirmationNote, "content.confirmationNote", "当事人未确认，请填写情况。");
        if (c.WithdrawalAsked)
            RequireText(c.WithdrawalNote, "content.withdrawalNote", "当事人申请回避，请填写申请和处理情况。");
        RequireText(c.Production, "content.production", "请填写建设和生产情况。");
        RequireText(c.Permits, "content.permits", "请填写环保手续情况。");
        RequireText(c.Treatment, "content.treatment", "请填写产污和治污设施运行情况。");
        RequireText(c.Violation, "content.violation", "请填写违法情况；如未发现，请填写“未发现违法行为”。");
        RequireText(c.Sampling, "content.sampling", "请填写采样及拍摄情况；如未采样，请填写“未采样”。");
        if (c is { Found: null, AwaitsResults: not true })
            AddFault("content.found", "请选择是否发现违法行为。");
        if (c is { AwaitsResults: true } and ({ Found: not null } or { Samples: null or [], Measurements: [] }))
            AddFault("content.found", "仅在已登记样品或现场测量，且现场未发现违法行为时，才能选“待监测结果”。请重新选择。");
        if (c.Found == true)
            RequireText(c.Measures, "content.measures", "发现违法行为，请填写现场采取的措施或处理建议。");
        if (c.Samples?.Any(sample => new[] { sample.Bottle, sample.Seal, sample.Point, sample.Factors }.Any(string.IsNullOrWhiteSpace)) == true)
            AddFault("content.sampling", "每份样品须有编号、封条号、点位和测定项目。");
        if (c.Samples?.Any(sample => sample.Details is { Count: < 1 } or { Attendance: not Attendance.Nobody, Attended: "" }) == true)
            AddFault("content.sampling", "请填写每份样品的样品数，以及采样时的在场人或见证人。");
        CheckAnswers(record, photos, faults);
        CheckInterviews(c, record, faults);
        CheckSignatures(record, photos, faults);
        return faults;

        void RequireText(string value, string field, string message)
        {
            if (string.IsNullOrWhiteSpace(value))
                AddFault(field, message);
        }
        void AddFault(string field, string message) => faults.Add(new(field, message));
    }

    /// <summary>Lists a fault for each interview that ends after the inspection whose record contains it.</summary>
    public static IReadOnlyList<Fault> CheckLateInterviews(Inspection record) =>
        [
            .. from each in record.Content.Interviews.Index()
            where each.Item.To > record.EndedAt
            select new Fault($"interviews.{each.Index}", $"第 {each.Index + 1} 份询问晚于检查结束，请改正询问时间或检查结束时间。"),
        ];

    /// <summary>Lists what is wrong with the samples of a record. The phone checks the same before the text is read, because a record that the party has signed
    /// there cannot be changed.</summary>
    public static IReadOnlyList<Fault> CheckSamples(Inspection record)
    {
        var (c, faults) = (record.Content, new List<Fault>());
        if (c.Samples is [_, ..] && c.SaysNothingFound())
            faults.Add(new("content.found", "样品尚无结果，笔录不能写“未发现违法行为”。请选择“待监测结果”。"));
        foreach (var same in (c.Samples ?? []).GroupBy(sample => BottleCode.Normalise(sample.Bottle)).Where(same => same.Key.Length > 0 && same.Count() > 1))
            faults.Add(new("content.sampling", $"瓶号 {same.First().Bottle} 重复登记，请改正或删除多余的样品。"));
        return faults;
    }

    /// <summary>The faults as one refusal by field; null when there are none.</summary>
    public static Refusal? AsRefusal(IReadOnlyList<Fault> faults) =>
        faults.Count == 0
            ? null
            : new Refusal(
                "record-incomplete",
                $"笔录还有 {faults.Count} 处需要补齐，补齐后才能封存。",
                faults.GroupBy(f => f.Field).ToDictionary(g => g.Key, g => g.Select(f => f.Message).ToArray())
            );

    private static void CheckTimes(Inspection record, RecordContent c, DateTimeOffset now, List<Fault> faults)
    {
        if (record.EndedAt is not { } end)
            faults.Add(new("endedAt", "请填写检查结束时间。"));
        else if (end <= record.StartedAt)
            faults.Add(new("endedAt", "结束时间须晚于开始时间。"));
        else if (end > now)
            faults.Add(new("endedAt", "结束时间不能晚于当前时间。"));
        RequireWithinVisit(c.CertificateShownAt, "content.certificateShownAt", "出示证件的时间须在检查起止时间之内。");
        RequireWithinVisit(c.RightsReadAt, "content.rightsReadAt", "告知权利义务的时间须在检查起止时间之内。");
        RequireWithinVisit(c.NoticeHandedAt, "content.noticeHandedAt", "送达检查通知书的时间须在检查起止时间之内。");

        void RequireWithinVisit(DateTimeOffset? at, string field, string message)
        {
            if (at is { } moment && (moment < record.StartedAt || (record.EndedAt is { } until && moment > until)))
                faults.Add(new(field, message));
        }
    }

    private static void CheckAnswers(Inspection record, IReadOnlyList<InspectionPhoto> photos, List<Fault> faults)
    {
        if (record.Checklist is not { } list)
            return;
        var itemsWithPhotos = photos.Where(photo => photo.ItemId is not null).Select(photo => photo.ItemId!).ToHashSet();
        faults.AddRange(list.ListFaults(record.Content.Answers, itemsWithPhotos).Select(fault => new Fault($"answers.{fault.ItemId}", fault.Message)));
    }

    // DOC05: one person at a time, with start and end and rights told.
    private static void CheckInterviews(RecordContent c, Inspection record, List<Fault> faults)
    {
        for (var i = 0; i < c.Interviews.Count; i++)
        {
            var (interview, field) = (c.Interviews[i], $"interviews.{i}");
            if (string.IsNullOrWhiteSpace(interview.Person))
                faults.Add(new(field, $"第 {i + 1} 份询问未填写被询问人姓名。"));
            if (IdentityNumber.IsMistyped(interview.Identity))
                faults.Add(new(field, $"第 {i + 1} 份询问中被询问人的身份证号码校验未通过，请对照证件核对。"));
            if (!interview.RightsTold)
                faults.Add(new(field, $"第 {i + 1} 份询问未记录告知权利义务。"));
            if (interview.From is not { } from || interview.To is not { } to || to <= from)
                faults.Add(new(field, $"第 {i + 1} 份询问的起止时间不全或前后颠倒。"));
            else if (from < record.StartedAt)
                faults.Add(new(field, $"第 {i + 1} 份询问早于检查开始。"));
            if (interview.Rows.Count == 0 || interview.Rows.Any(r => string.IsNullOrWhiteSpace(r.Asked) || string.IsNullOrWhiteSpace(r.Answered)))
                faults.Add(new(field, $"第 {i + 1} 份询问的问答不全。"));
        }
        var timed = c.Interviews.Where(t => t is { From: not null, To: not null }).OrderBy(t => t.From).ToList();
        if (timed.Zip(timed.Skip(1)).Any(pair => pair.First.To > pair.Second.From))
            faults.Add(new("interviews", "询问应当个别进行，两份询问的时间不得重叠。"));
    }

    private static void CheckSignatures(Inspection record, IReadOnlyList<InspectionPhoto> photos, List<Fault> faults)
    {
        var digest = RecordText.ContentDigest(record, photos);
        var valid = record.Signatures.Where(s => s.ContentSha256 == digest).ToList();
        foreach (var officer in record.Crew.Where(o => valid.All(s => s.PersonId != o.PersonId || (s.FileId ?? s.Code) is null)))
            faults.Add(new("signatures.officers", $"{officer.Name}尚未签名。"));
        if (valid.All(s => s.Role != SignatureRole.Party))
            faults.Add(new("signatures.party", "当事人尚未签名；如拒绝签名，请记录拒签情况。"));
        // The site contact signs as the party.
        var signers = valid.Where(s => s.Role == SignatureRole.Interviewee).Select(s => s.Name.Trim()).Append(record.Content.SiteContact.Trim());
        foreach (var name in record.Content.Interviews.Select(talk => talk.Person.Trim()).Where(name => name.Length > 0).Except(signers))
            faults.Add(new("signatures.interviewees", $"被询问人{name}尚未签名；如拒绝签名，请记录拒签情况。"));
    }
}
