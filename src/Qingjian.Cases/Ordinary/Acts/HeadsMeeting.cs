using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Platform.OfficialSeals;

namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>The heads meet and vote (办法30 art 52): on a penalty, or on more time to decide.</summary>
[Issues("DOC24")]
internal sealed class HeadsMeeting(IOfficers people, Heads heads, IOfficials officials)
{
    /// <summary>Refuses a Beijing day of a discussion that lies before any of the steps that it has to follow.</summary>
    public static Refusal? Before(DateOnly day, IEnumerable<(string Step, DateOnly On)> steps)
    {
        var later = steps.Where(each => each.On > day).Select(each => $"{each.Step}（{BeijingTime.InChinese(each.On)}）").ToList();
        return later.Count == 0
            ? null
            : Refusal.OfField(
                "discussion-early",
                "on",
                $"讨论日期不能早于{string.Join("、", later)}。请核对日期；确是此前讨论的，须再次集体讨论（生态环境行政处罚办法第五十二条）。"
            );
    }

    /// <summary>A discussion as held, with its record (DOC24) issued; the voters are entered and may not have investigated.</summary>
    public async Task<Outcome<Discussion>> Held(CaseWork work, DiscussCase.Request request, string proposed)
    {
        if (request.On > work.Today)
            return Refusal.OfField("future-day", "on", "讨论日期不能晚于今天。");
        if (request.Votes.Select(v => v.PersonId).Distinct().Count() < 2)
            return Refusal.OfField("votes", "votes", "集体讨论须有两名以上负责人参加并表决（生态环境行政处罚办法第五十二条）。");
        if (
            (
                CaseGuards.Blank(request.Place, "place", "讨论地点")
                ?? CaseGuards.Blank(request.RecorderName, "recorderName", "记录人")
                ?? CaseGuards.Blank(request.Conclusion, "conclusion", "讨论结论")
            ) is
            { } blank
        )
            return blank;
        var votes = new List<Vote>();
        var leaders = (await officials.Posts(work.Stop)).Where(each => each.Role == Role.BureauLeader).ToList();
        foreach (var given in request.Votes.DistinctBy(v => v.PersonId))
        {
            if (await people.Person(given.PersonId, work.Stop) is not { } person)
                return Refusal.OfField("no-person", "votes", "没有找到参加讨论的人员，请重新选择。");
            var post = leaders.Find(each => each.PersonId == person.PersonId);
            var title = person.JobTitle.Length == 0 && post is not null ? post.PostTitle : person.JobTitle;
            if ((request.Strict || work.Strict) && post is null && !heads.Include(person, request.On) && !work.Caller.Is(person.PersonId))
                return Refusal.OfField(
                    "not-a-head",
                    "votes",
                    $"{person.Name}（{person.Organisation.ShortName}{person.JobTitle}）不是生态环境部门的负责人，只能列席，不参与表决（生态环境行政处罚办法第五十二条）。"
                        + "确是负责人的，请安全管理员在人员名录中写明职务（如副局长），或者授予局领导岗位。"
                );
            if ((request.Strict || work.Strict) && !work.Case.Division.StartsWith(DivisionScope.Prefix(person.Organisation.Division), StringComparison.Ordinal))
                return Refusal.OfField(
                    "head-elsewhere",
                    "votes",
                    $"{person.Name}是{person.Organisation.ShortName}的负责人，本案不在其辖区，只能列席，不参与表决（生态环境行政处罚办法第五十二条）。"
                );
            if (work.Enter(person.PersonId, person.Name, CaseRoleKind.Voter, title) is { } same)
                return same;
            votes.Add(new Vote(person.PersonId, person.Name, title, given.Agrees, (given.Opinion ?? "").Trim()));
        }
        var (place, recorder, conclusion) = (request.Place.Trim(), request.RecorderName.Trim(), request.Conclusion.Trim());
        var paper = await work.Issue("DOC24", _ => DiscussionRecord.Blocks(work.Case, request.On, place, votes, recorder, proposed, conclusion));
        await work.AskToSign(paper, "参加人", votes.Select(vote => vote.PersonId));
        return new Discussion(request.On, place, votes, recorder, conclusion, work.Case.EvidenceVersion, paper.Id, work.Now);
    }
}
