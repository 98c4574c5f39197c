using Qingjian.Cases.Ordinary.Interviews;
using Qingjian.Cases.Ordinary.Parties;

namespace Qingjian.Cases.Ordinary.Prefill;

/// <summary>The facts that fill the forms of an interview. The details are those of the person whose name is the form's part.</summary>
internal enum InterviewFact
{
    /// <summary>The person in charge on site or the party's representative, whichever has not been interviewed in the office yet.</summary>
    NextPerson,

    /// <summary>That person speaks for the party if he is the party or its representative.</summary>
    NextCapacity,
    Identity,
    Employer,
    Duty,
    Address,
    Phone,

    /// <summary>The place of the previous interview, or of today's visit, or else the agency's address.</summary>
    Place,

    /// <summary>A draft of what the signed record proves.</summary>
    Proves,
}

internal sealed class InterviewFactSource(CaseServices services) : CaseFactSource<InterviewFact>(services)
{
    protected override async Task<KnownValue?> Find(InterviewFact fact, Case caseFile, OpenedForm form)
    {
        var persons = await form.LoadOnce(() => PersonsOfCase.Load(Db, caseFile, form));
        return fact switch
        {
            InterviewFact.NextPerson => FindNextPerson(caseFile, persons) is { } next ? next.Cite(next.Person) : null,
            InterviewFact.NextCapacity => FindNextPerson(caseFile, persons) is { } person && persons.Head is { } head && head.IsOf(person.Person)
                ? head.Cite(InterviewedAs.Party)
                : null,
            InterviewFact.Identity => persons.FindDetail(form.Part, mention => mention.CiteNumber(mention.Identity)),
            InterviewFact.Employer => persons.FindDetail(form.Part, mention => mention.Cite(mention.Employer)),
            InterviewFact.Duty => persons.FindDetail(form.Part, mention => mention.Cite(mention.Duty)),
            InterviewFact.Address => persons.FindDetail(form.Part, mention => mention.Cite(mention.Address)),
            InterviewFact.Phone => persons.FindDetail(form.Part, mention => mention.CiteNumber(mention.Phone)),
            InterviewFact.Place => FindPlace(caseFile, persons, form),
            InterviewFact.Proves => KnownValue.Of(DraftProves(caseFile, (CaseInterview)form.Entity), "按本笔录和案由起草，请补充其陈述的要点"),
            _ => throw new ArgumentOutOfRangeException(nameof(fact)),
        };
    }

    private static PersonMention? FindNextPerson(Case caseFile, PersonsOfCase persons)
    {
        PersonMention?[] candidates = caseFile.Party.Kind == PartyKind.Person ? [persons.Head, persons.Contact] : [persons.Contact, persons.Head];
        var interviewed = persons.Interviews.Where(interview => interview.CaseId == caseFile.Id).Select(interview => interview.Text.Person).ToList();
        return candidates.OfType<PersonMention>().FirstOrDefault(candidate => !interviewed.Exists(candidate.IsOf));
    }

    private static KnownValue? FindPlace(Case caseFile, PersonsOfCase persons, OpenedForm form)
    {
        if (persons.Interviews is [var previous, ..])
            return KnownValue.Of(previous.Text.Place, "取自上一份询问笔录", $"/interviews/{previous.Id}");
        return persons.LastVisit is { } visit && BeijingTime.DayOf(visit.StartedAt) == form.Today
            ? KnownValue.Of(visit.Content.Place, "取自今天的现场检查笔录", $"/inspections/{visit.Id}")
            : KnownValue.Of(caseFile.Agency.Address, "默认为本机关地址；如在其他地点询问，请修改");
    }

    /// <summary>The draft names the subject of the interview. It does not say that the interviewee admitted anything.</summary>
    public static string DraftProves(Case caseFile, CaseInterview interview)
    {
        var acts = string.Join('、', caseFile.Violations().Select(one => one.ShortName()).Distinct());
        return $"{interview.Text.Duty}{interview.Text.Person}就{acts}一事所作的陈述";
    }
}
