using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Serving;

namespace Qingjian.Cases.Ordinary.Prefill;

/// <summary>The facts of the party, and of who receives papers for it.</summary>
internal enum PartyFact
{
    Name,

    /// <summary>The confirmed address for service, or else the party's own.</summary>
    Address,

    /// <summary>Who acts for the party on site: the person in charge at the latest visit, or else the party or its representative.</summary>
    Attendee,

    /// <summary>The receiver of the signed confirmation, or else of the previous service, or else the attendee.</summary>
    Receiver,
    ReceiverRelation,
    ReceiverPhone,

    /// <summary>The confirmed address, or else the place of the previous service, or else the party's address.</summary>
    ServicePlace,

    /// <summary>Today, if the paper whose id is the form's part was made today.</summary>
    ServiceDay,

    /// <summary>Today, if the latest confirmation of the address was made today.</summary>
    ConfirmationDay,

    /// <summary>That the party exists, unless the case or the firm's file suggests otherwise.</summary>
    Status,
}

internal sealed class PartyFactSource(CaseServices services, PartyStanding standing) : CaseFactSource<PartyFact>(services)
{
    protected override async Task<KnownValue?> Find(PartyFact fact, Case caseFile, OpenedForm form) =>
        fact switch
        {
            PartyFact.Name => KnownValue.Of(caseFile.Party.Name, "默认为当事人；如不是当事人，请修改"),
            PartyFact.Address => await CiteConfirmation(caseFile, form, confirmed => confirmed.Address) ?? CiteAddress(caseFile.Party.ListDebtors()[0]),
            PartyFact.Attendee => await FindAttendee(caseFile, form),
            PartyFact.Receiver => await FindReceiver(caseFile, form),
            PartyFact.ReceiverRelation => await FindRelation(caseFile, form),
            PartyFact.ReceiverPhone => await FindReceiverDetail(caseFile, form, mention => mention.CiteNumber(mention.Phone))
                ?? (PersonalText.IsMasked(caseFile.Party.Phone) ? null : KnownValue.Of(caseFile.Party.Phone, "取自当事人信息")),
            PartyFact.ServicePlace when caseFile.Party.HasSuccessor() => CiteAddress(caseFile.Party.ListDebtors()[0]),
            PartyFact.ServicePlace => await CiteConfirmation(caseFile, form, confirmed => confirmed.Address)
                ?? await CiteLastService(caseFile, form, service => service.Place)
                ?? CiteAddress(caseFile.Party.ListDebtors()[0]),
            PartyFact.ServiceDay => await FindOnlyDay(caseFile, form, paper => paper.Id == form.Part),
            PartyFact.ConfirmationDay => await FindOnlyDay(caseFile, form, paper => paper.Code == PaperCode.ServiceAddress),
            PartyFact.Status => await FindStatus(caseFile, form),
            _ => throw new ArgumentOutOfRangeException(nameof(fact)),
        };

    private async Task<KnownValue?> FindStatus(Case caseFile, OpenedForm form) =>
        (PartyStanding.CheckExists(caseFile) ?? await standing.FindDoubt(caseFile, await LoadEvidence(caseFile, form), form.Cancellation)) is null
            ? KnownValue.Of(PartyStatus.Exists, "案卷和企业档案中没有注销、死亡的记载")
            : null;

    private static KnownValue? CiteAddress(Party party) =>
        KnownValue.Of(party.Address, $"取自{party.History?.LastOrDefault(revision => revision.Field == PartyHistory.Address)?.Source ?? "当事人信息"}");

    private async Task<KnownValue?> FindOnlyDay(Case caseFile, OpenedForm form, Predicate<Paper> isMeant) =>
        form.FindOnlyPossibleDay((await LoadPapers(caseFile, form)).FindLast(isMeant)?.PrintedOn, "文书今天制作");

    // A person and an individual trader receive papers themselves, whoever was in charge on site.
    private async Task<KnownValue?> FindAttendee(Case caseFile, OpenedForm form)
    {
        var persons = await LoadPersons(caseFile, form);
        var attendee = caseFile.Party.CountsAs() == PartyKind.Person || caseFile.Party.HasSuccessor() ? persons.Head : persons.Contact ?? persons.Head;
        return attendee?.Cite(attendee.Person);
    }

    private async Task<KnownValue?> FindReceiver(Case caseFile, OpenedForm form) =>
        caseFile.Party.HasSuccessor()
            ? await FindAttendee(caseFile, form)
            : await CiteConfirmation(caseFile, form, confirmed => confirmed.Receiver)
                ?? await CiteLastService(caseFile, form, service => service.Receiver)
                ?? await FindAttendee(caseFile, form);

    private async Task<KnownValue?> FindRelation(Case caseFile, OpenedForm form)
    {
        var receiver = (await FindReceiver(caseFile, form))?.Value as string;
        if (caseFile.Party.Kind == PartyKind.Person && receiver == caseFile.Party.Name)
            return KnownValue.Of("本人", "取自当事人信息");
        return await CiteLastService(caseFile, form, service => service.Receiver == receiver ? service.ReceiverRelation : null)
            ?? await FindReceiverDetail(caseFile, form, mention => mention.Cite(mention.Duty));
    }

    private async Task<KnownValue?> FindReceiverDetail(Case caseFile, OpenedForm form, Func<PersonMention, KnownValue?> cite) =>
        (await LoadPersons(caseFile, form)).FindDetail((await FindReceiver(caseFile, form))?.Value as string, cite);

    private Task<PersonsOfCase> LoadPersons(Case caseFile, OpenedForm form) => form.LoadOnce(() => PersonsOfCase.Load(Db, caseFile, form));

    private async Task<KnownValue?> CiteConfirmation(Case caseFile, OpenedForm form, Func<ServiceAddress, string> read) =>
        await form.LoadOnce(() => ServiceAddress.FindLatestSigned(Db, caseFile.Id, form.Cancellation)) is { SignedOn: { } day } confirmed
            ? KnownValue.Of(read(confirmed), KnownValue.DescribeOrigin("送达地址确认书", day), $"/papers/{confirmed.PaperId}")
            : null;

    // Only a service at which somebody accepted the paper says who receives papers, and where.
    private async Task<KnownValue?> CiteLastService(Case caseFile, OpenedForm form, Func<Service, string?> read)
    {
        var accepted = (await LoadPapers(caseFile, form)).Where(paper => paper.Service?.Method is ServiceMethod.Direct or ServiceMethod.Post);
        return accepted.OrderBy(paper => paper.Service!.ReceivedOn).ThenBy(paper => paper.Service!.RecordedAt).LastOrDefault() is { Service: { } last } served
            ? KnownValue.Of(read(last), KnownValue.DescribeOrigin("上一次送达", last.ReceivedOn), $"/papers/{served.Id}")
            : null;
    }
}
