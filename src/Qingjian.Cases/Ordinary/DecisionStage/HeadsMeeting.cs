using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>The heads meet and vote (办法30 art 52): on a penalty, or on more time to decide.</summary>
[Issues(PaperCode.DiscussionRecord)]
internal sealed class HeadsMeeting(IOfficers people, Heads heads, IOfficials officials)
{
    public const int Quorum = 2;

    /// <summary>The rule that the Beijing day of a discussion is not earlier than the steps that must precede it.</summary>
    public static readonly Rule<(DateOnly Day, IEnumerable<(string Step, DateOnly On)> Steps)> NotBeforeSteps = new(
        "discussion-early",
        "讨论日期不早于讨论所依据的审查、申辩、听证和审核",
        "生态环境行政处罚办法第五十二条",
        it =>
            it.Steps.Where(each => each.On > it.Day).Select(each => $"{each.Step}（{BeijingTime.InChinese(each.On)}）").ToList() is [_, ..] laterSteps
                ? $"讨论日期不能早于{string.Join("、", laterSteps)}。请核对日期；如确是此前讨论，须再次集体讨论。"
                : null
    )
    {
        Field = "on",
    };

    internal sealed record Meeting(CaseWork Work, DateOnly On, IReadOnlyList<Voter> Voters, int Quorum);

    /// <param name="Post">The voter's post as 局领导; null if they have none.</param>
    internal sealed record Voter(PersonCard Person, string? Post, DiscussCase.VoteGiven Given);

    public Rule<Meeting>[] Rules =>
        [
            new("future-day", "讨论日期不晚于今天", "", it => it.On > it.Work.Today, "讨论日期不能晚于今天。") { Field = "on" },
            new(
                "votes",
                "有两名以上负责人参加并表决",
                "生态环境行政处罚办法第五十二条",
                it => it.Voters.Count < it.Quorum,
                "集体讨论须有两名以上负责人参加并表决。"
            )
            {
                Field = "votes",
            },
            new("same-person", "调查人员不参与表决", "生态环境行政处罚办法第五十二条", it =>
                it.Voters.Select(each => CaseSeparation.Check(it.Work.Case.Roles, each.Person.PersonId, CaseRoleKind.Voter))
                    .FirstOrDefault(why => why is not null)
            ),
            RecusalRules.NamedFree.For<Meeting>(it => (it.Work, it.Voters.Select(each => each.Person.PersonId))) with
            {
                Field = "votes",
            },
            new("not-a-head", "表决的都是生态环境部门的负责人", "生态环境行政处罚办法第五十二条", it =>
                it.Voters.FirstOrDefault(each => each.Post is null && !heads.IsHead(each.Person, it.On) && !it.Work.Caller.Is(each.Person.PersonId))?.Person
                    is { } person
                    ? $"{person.Name}（{person.Organisation.ShortName}{person.JobTitle}）不是生态环境部门的负责人，只能列席，不参与表决，请填写在“其他列席人员”中。"
                        + "如确为负责人，请安全管理员在人员名录中填写职务（如副局长），或授予局领导岗位。"
                    : null
            )
            {
                Field = "votes",
            },
            new("head-elsewhere", "本案在表决人的辖区以内", "生态环境行政处罚办法第五十二条", it =>
                it.Voters.FirstOrDefault(each => !Covers(each.Person, it.Work.Case))?.Person is { } person
                    ? $"{person.Name}是{person.Organisation.ShortName}的负责人，本案不在其辖区，只能列席，不参与表决。"
                    : null
            )
            {
                Field = "votes",
            },
        ];

    /// <summary>The heads who may vote on a case, whether they have an account or not; those of its own agency first.</summary>
    public async Task<IReadOnlyList<PersonCard>> ListEligible(Case caseFile, IReadOnlyList<Caller> posts, DateOnly day, CancellationToken ct) =>
        [
            .. from person in await people.ListColleagues(caseFile.Division, ct)
            where heads.IsHead(person, day) || posts.Any(post => post.Role == Role.BureauLeader && post.PersonId == person.PersonId)
            where Covers(person, caseFile) && CaseSeparation.Check(caseFile.Roles, person.PersonId, CaseRoleKind.Voter) is null
            orderby person.Organisation.Id != caseFile.Agency.Id
            select person,
        ];

    /// <summary>Counts the heads who may vote on a case beside the given one.</summary>
    public async Task<int> CountOtherHeads(CaseWork work, string personId) =>
        (await ListEligible(work.Case, await officials.ListPosts(work.Cancellation), work.Today, work.Cancellation)).Count(head => head.PersonId != personId);

    private static bool Covers(PersonCard person, Case caseFile) =>
        caseFile.Division.StartsWith(DivisionScope.Prefix(person.Organisation.Division), StringComparison.Ordinal);

    /// <summary>Records a discussion and issues its minutes (DOC24). The voters are given their role on the case, and must not have investigated it.</summary>
    public async Task<Outcome<Discussion>> RecordDiscussion(CaseWork work, DiscussCase.Request request, string proposed, int quorum = Quorum)
    {
        var (voters, leaders) = (new List<Voter>(), (await officials.ListPosts(work.Cancellation)).Where(each => each.Role == Role.BureauLeader).ToList());
        foreach (var given in request.Votes.DistinctBy(v => v.PersonId))
        {
            if (await people.FindPerson(given.PersonId, work.Cancellation) is not { } person)
                return Refusal.OfField("no-person", "votes", "未找到参加讨论的人员，请重新选择。");
            voters.Add(new(person, leaders.Find(each => each.PersonId == person.PersonId)?.PostTitle, given));
        }
        if (await Rules.Check(new(work, request.On, voters, quorum)) is { } why)
            return why;
        var votes = new List<Vote>();
        foreach (var (person, post, given) in voters)
        {
            var title = person.JobTitle.Length == 0 && post is not null ? post : person.JobTitle;
            if (work.AssignRole(person.PersonId, person.Name, CaseRoleKind.Voter, title) is { } roleConflict)
                return roleConflict;
            votes.Add(new Vote(person.PersonId, person.Name, title, given.Agrees, (given.Opinion ?? "").Trim()));
        }
        var (place, recorder, conclusion) = (request.Place.Trim(), request.RecorderName.Trim(), request.Conclusion.Trim());
        var paper = await work.Issue(PaperCode.DiscussionRecord, _ =>
            DiscussionRecord.Blocks(work.Case, request.On, place, votes, UserInput.Optional(request.Attending), recorder, proposed, conclusion)
        );
        await work.AskToSign(paper, "参加人", votes.Select(vote => vote.PersonId));
        return new Discussion(request.On, place, votes, recorder, conclusion, work.Case.EvidenceVersion, paper.Id, work.Now);
    }
}
