using Qingjian.Judgement.Forms;
using Qingjian.Matters.Inquiry.Inspections;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry.Inspections;

/// <summary>What DOC04 and the case-file review ask of a record before it may be sealed.</summary>
public sealed class SealCheckTests
{
    private static readonly DateTimeOffset Start = new(2026, 11, 18, 10, 0, 0, TimeSpan.FromHours(8));
    private static readonly DateTimeOffset Now = Start.AddHours(3);

    private static readonly RecordContent Whole = new()
    {
        Place = "窑尾",
        PartyName = "水泥公司",
        SiteContact = "吴某",
        SiteContactDuty = "环保负责人",
        CertificateShownAt = Start.AddMinutes(1),
        RightsReadAt = Start.AddMinutes(2),
        PartyConfirmed = true,
        Production = "正常生产",
        Permits = "有效",
        Treatment = "停运",
        Violation = "超标排放",
        Sampling = "未采样",
        Found = true,
        Measures = "责令改正",
        Answers = [new("K-1", "yes", ""), new("K-2", "no", "泵停运")],
    };

    private static readonly FormDefinition List = new(
        "K",
        "清单",
        "1.0",
        ["3011"],
        [
            new("K-1", "手续", "许可证是否有效", "", ["copy"], AnswerType.YesNoNa, [], true, true),
            new("K-2", "设施", "设施是否运行", "", ["photo"], AnswerType.YesNoNa, ["V022"], true, true),
        ]
    );

    private static readonly InspectionPhoto Photo = new()
    {
        Id = "f",
        InspectionId = "r",
        Division = "611002",
        FileId = "x",
        Sha256 = new string('a', 64),
        Name = "1.jpg",
        Subject = "泵",
        Proves = "停运",
        Place = "窑尾",
        TakenAt = Start.AddMinutes(5),
        TakenBy = "p1",
        TakenByName = "王",
        ItemId = "K-2",
    };

    private static Inspection Record(RecordContent content, DateTimeOffset? end = null, IEnumerable<InspectionPhoto>? photos = null, bool signed = true)
    {
        var record = new Inspection
        {
            Id = "r",
            Number = "演环现检〔2026〕1号",
            TaskId = "t",
            ThreadId = "c",
            Target = "水泥公司",
            Division = "611002",
            Crew = [new("p1", "王", "证1", "局"), new("p2", "李", "证2", "局")],
            LeadPersonId = "p1",
            SecondPersonId = "p2",
            StartedAt = Start,
            EndedAt = end ?? Start.AddHours(2),
            Content = content,
            Checklist = List,
        };
        if (!signed)
            return record;
        var digest = RecordText.ContentDigest(record, photos ?? [Photo]);
        record.Signatures =
        [
            new(SignatureRole.Officer, "p1", "王", "s1", false, null, null, Now, digest),
            new(SignatureRole.Officer, "p2", "李", "s2", false, null, null, Now, digest),
            new(SignatureRole.Party, null, "吴某", "s3", false, null, null, Now, digest),
            .. content.Interviews.Select(talk => new Signature(SignatureRole.Interviewee, null, talk.Person, "s4", false, null, null, Now, digest)),
        ];
        return record;
    }

    [Fact]
    public void A_whole_record_lacks_nothing() => SealCheck.ListFaults(Record(Whole), [Photo], Now).ShouldBeEmpty();

    public static TheoryData<string> RequiredFields =>
        [
            "place",
            "partyName",
            "siteContact",
            "siteContactDuty",
            "certificateShownAt",
            "rightsReadAt",
            "partyConfirmed",
            "production",
            "permits",
            "treatment",
            "violation",
            "sampling",
            "found",
            "measures",
        ];

    [Theory]
    [MemberData(nameof(RequiredFields))]
    public void A_record_without_a_required_field_names_exactly_that_field(string field)
    {
        var content = field switch
        {
            "place" => Whole with { Place = " " },
            "partyName" => Whole with { PartyName = "" },
            "siteContact" => Whole with { SiteContact = "" },
            "siteContactDuty" => Whole with { SiteContactDuty = "" },
            "certificateShownAt" => Whole with { CertificateShownAt = null },
            "rightsReadAt" => Whole with { RightsReadAt = null },
            "partyConfirmed" => Whole with { PartyConfirmed = null },
            "production" => Whole with { Production = "" },
            "permits" => Whole with { Permits = "" },
            "treatment" => Whole with { Treatment = "" },
            "violation" => Whole with { Violation = "" },
            "sampling" => Whole with { Sampling = "" },
            "found" => Whole with { Found = null },
            _ => Whole with { Measures = "" },
        };
        SealCheck.ListFaults(Record(content), [Photo], Now).ShouldHaveSingleItem().Field.ShouldBe($"content.{field}");
    }

    [Fact]
    public void The_end_lies_after_the_start_and_not_in_the_future()
    {
        SealCheck.ListFaults(Record(Whole, Start), [Photo], Now).ShouldContain(f => f.Field == "endedAt");
        SealCheck.ListFaults(Record(Whole, Now.AddMinutes(1)), [Photo], Now).ShouldContain(f => f.Field == "endedAt");
    }

    [Fact]
    public void Certificates_are_shown_during_the_visit() =>
        SealCheck
            .ListFaults(Record(Whole with { CertificateShownAt = Start.AddMinutes(-1) }), [Photo], Now)
            .ShouldHaveSingleItem()
            .Field.ShouldBe("content.certificateShownAt");

    [Fact]
    public void A_no_on_the_checklist_asks_for_a_word_and_a_photo()
    {
        SealCheck.ListFaults(Record(Whole, photos: []), [], Now).ShouldContain(f => f.Field == "answers.K-2");
        SealCheck
            .ListFaults(Record(Whole with { Answers = [new("K-1", "yes", ""), new("K-2", "no", "")] }), [Photo], Now)
            .ShouldContain(f => f.Field == "answers.K-2");
        SealCheck.ListFaults(Record(Whole with { Answers = [new("K-2", "no", "停")] }), [Photo], Now).ShouldContain(f => f.Field == "answers.K-1");
    }

    [Fact]
    public void Whoever_was_asked_signs_for_himself_and_the_paper_keeps_a_line_for_who_has_not()
    {
        var first = new Interview("甲", "", "", "办公室", Start.AddMinutes(10), Start.AddMinutes(30), true, [new("问", "答")]);
        var record = Record(Whole with { Interviews = [first, first with { Person = "乙" }, first with { Person = "吴某" }] });
        var refuses = new SignInspection.Request(1, SignatureRole.Interviewee, null, "甲", null, true, "不肯签", "录像");
        SignInspection.BuildSignature(record, refuses with { Name = "丙" }, null, "", Now).Try(out _, out _).ShouldBeFalse();
        SignInspection.BuildSignature(record, refuses, null, "", Now).Try(out var signature, out _).ShouldBeTrue();
        record.Signatures = [signature!];
        var lines = RecordPaper
            .Of(record, "笔录", "市局", [], [], new Dictionary<string, byte[]>())
            .Blocks.OfType<Qingjian.Platform.Documents.Papers.SignatureLines>()
            .SelectMany(block => block.Lines);
        lines
            .Where(line => line.StartsWith("被询问人", StringComparison.Ordinal))
            .Select(line => line[..9])
            .ShouldBe(["被询问人（拒绝签名", "被询问人乙（签名）"]);
    }

    [Fact]
    public void Each_interviewee_but_the_site_contact_signs_or_is_noted_as_refusing()
    {
        var talk = new Interview("甲", "", "", "办公室", Start.AddMinutes(10), Start.AddMinutes(30), RightsTold: true, [new("问", "答")]);
        var record = Record(Whole with { Interviews = [talk, talk with { Person = "吴某", From = Start.AddMinutes(40), To = Start.AddMinutes(50) }] });
        var signature = record.Signatures.First(each => each.Name == "甲");
        var others = record.Signatures.FindAll(each => each.Role != SignatureRole.Interviewee);

        record.Signatures = others;
        SealCheck.ListFaults(record, [Photo], Now).ShouldHaveSingleItem().Message.ShouldStartWith("被询问人甲尚未签名");
        record.Signatures = [.. others, signature with { ContentSha256 = "an earlier text" }];
        SealCheck.ListFaults(record, [Photo], Now).ShouldHaveSingleItem().Field.ShouldBe("signatures.interviewees");
        record.Signatures = [.. others, signature with { FileId = null, Refused = true, Reason = "不肯签", Witness = "张某" }];
        SealCheck.ListFaults(record, [Photo], Now).ShouldBeEmpty();
    }

    [Fact]
    public void Interviews_are_held_one_at_a_time_with_rights_told()
    {
        var first = new Interview("甲", "", "", "办公室", Start.AddMinutes(10), Start.AddMinutes(30), true, [new("问", "答")]);
        var second = first with { Person = "乙", From = Start.AddMinutes(29), To = Start.AddMinutes(40) };
        SealCheck.ListFaults(Record(Whole with { Interviews = [first, second] }), [Photo], Now).ShouldHaveSingleItem().Field.ShouldBe("interviews");
        SealCheck.ListFaults(Record(Whole with { Interviews = [first, second with { From = Start.AddMinutes(30) }] }), [Photo], Now).ShouldBeEmpty();
        SealCheck
            .ListFaults(Record(Whole with { Interviews = [first with { RightsTold = false }] }), [Photo], Now)
            .ShouldHaveSingleItem()
            .Field.ShouldBe("interviews.0");
    }

    [Fact]
    public void An_interview_ends_no_later_than_the_inspection()
    {
        var talk = new Interview("甲", "", "", "办公室", Start.AddHours(1), Start.AddHours(2), true, [new("问", "答")]);
        SealCheck.CheckLateInterviews(Record(Whole with { Interviews = [talk] })).ShouldBeEmpty();
        SealCheck.CheckLateInterviews(Record(Whole with { Interviews = [talk] }, Start.AddMinutes(119))).ShouldHaveSingleItem().Field.ShouldBe("interviews.0");
    }

    [Fact]
    public void A_draft_says_nothing_of_recusal_before_the_rights_are_told()
    {
        Texts(Whole).ShouldContain("被检查人未申请回避。");
        Texts(Whole with { RightsReadAt = null, WithdrawalOfferedAt = null }).ShouldNotContain("被检查人未申请回避。");

        static IEnumerable<string> Texts(RecordContent content) =>
            RecordPaper
                .Of(Record(content), "笔录", "市局", [], [], new Dictionary<string, byte[]>())
                .Blocks.OfType<Qingjian.Platform.Documents.Papers.Paragraph>()
                .Select(paragraph => paragraph.Text);
    }

    [Theory]
    [InlineData(true, "吴某")]
    [InlineData(false, "甲")]
    public void Papers_keep_no_line_for_whoever_refused_to_sign(bool party, string name)
    {
        var talk = new Interview(name, "", "", "办公室", Start.AddMinutes(10), Start.AddMinutes(30), true, [new("问", "答")]);
        var record = Record(Whole with { Interviews = [talk] });
        record.SealedAt = Now;
        record.Signatures = [new(party ? SignatureRole.Party : SignatureRole.Interviewee, null, name, null, true, "称须请示", "张某", Now, "")];
        var paper = InterviewPaper.Of(record, talk, "市局");
        var lines = paper.Blocks.OfType<Qingjian.Platform.Documents.Papers.SignatureLines>().SelectMany(block => block.Lines);
        lines.Single(line => line.StartsWith("被询问人", StringComparison.Ordinal)).ShouldStartWith($"被询问人（拒绝签名）：{name}。称须请示　见证：张某");
        lines.ShouldContain(RecordPaper.FormatTime(Now), "the time has a line of its own");
        paper.SignedOnEachPage.ShouldBeNull();
        InterviewPaper.Of(record, talk with { Person = "乙" }, "市局").SignedOnEachPage.ShouldBe("被询问人");
        RecordPaper.Of(record, "笔录", "市局", [], [], new Dictionary<string, byte[]>()).SignedOnEachPage.ShouldBe(party ? null : "被检查人");
    }

    [Fact]
    public void A_record_that_was_signed_on_a_phone_gives_both_times_and_leaves_no_line_to_sign()
    {
        var record = Record(Whole);
        record.Signatures = [new(SignatureRole.Party, PersonId: null, "吴某", "签名", Refused: false, Reason: null, Witness: null, Start.AddMinutes(40), "")];
        record.SealedAt = Now;
        RecordPaper.Of(record, "笔录", "市局", [], [], new Dictionary<string, byte[]>()).SignedOnEachPage.ShouldBeNull();
        RecordPaper.DescribeSealing(record).ShouldBe("于2026年11月18日13时0分封存");
        record.Sheet = "{}";
        RecordPaper.DescribeSealing(record).ShouldBe("于2026年11月18日10时40分在手机上签署完毕，2026年11月18日13时0分存入本机关的服务器");
    }

    [Fact]
    public void A_signature_on_another_text_is_none()
    {
        var record = Record(Whole);
        record.Content = Whole with { Violation = "超标排放两次" };
        var faults = SealCheck.ListFaults(record, [Photo], Now);
        faults.Count(f => f.Field == "signatures.officers").ShouldBe(2);
        faults.ShouldContain(f => f.Field == "signatures.party");
        DraftRecord.DropStaleSignatures(record, [Photo]).ShouldBe(3);
        record.Signatures.ShouldBeEmpty();
    }

    [Fact]
    public void A_refusal_to_sign_needs_reason_and_witness_and_officers_cannot_refuse()
    {
        var record = Record(Whole, signed: false);
        string Code(SignInspection.Request request) => SignInspection.BuildSignature(record, request, null, "d", Now).Try(out _, out var why) ? "" : why.Code;
        Code(new(1, SignatureRole.Party, null, "吴某", null, true, "", "")).ShouldBe("refusal-reason");
        Code(new(1, SignatureRole.Party, null, "吴某", null, true, "拒绝", "")).ShouldBe("refusal-witness");
        Code(new(1, SignatureRole.Officer, "p1", null, null, true, "拒绝", "无")).ShouldBe("officer-must-sign");
        Code(new(1, SignatureRole.Party, null, "吴某", null, true, "拒绝", "全程录像")).ShouldBe("");
    }
}
