using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.ResponsiblePersons;

/// <summary>A case against a responsible person, as listed in the case from which it was opened.</summary>
internal sealed record LinkedCase(string Id, string Name, string Position);

/// <summary>双罚: opens cases against the persons responsible for the act of a firm. Such a case is linked to no source, so the firm's accounts cannot read it
/// and it never counts against the firm.</summary>
internal sealed class LinkedCases(MattersDb db, CaseLaw law, Clocks clocks)
{
    /// <summary>The step, as <see cref="Mandate"/> and <see cref="Forgone"/> name it.</summary>
    public const string Step = "处罚责任人员";

    private const int MaxPersons = 10;

    /// <summary>Opens the persons' cases together with a filing. Call it after the new case and its evidence are added to the context, and before the case's
    /// first history line is written.</summary>
    /// <returns>The refusal, or null; faults name their field as <c>responsible.persons.0.name</c>.</returns>
    public async Task<Refusal?> OpenAtFiling(Case caseFile, ResponsibleChoice? choice, UnitOfWork work)
    {
        if (choice is null or { Persons.Count: 0, Alone: false })
        {
            if (
                UserInput.Text(choice?.WhyNot) is { Length: > 0 } reason
                && caseFile.Violations().SelectMany(ListPersonProvisions).FirstOrDefault() is { } provision
            )
                caseFile.Forgone = [.. caseFile.Forgone, new(Step, PersonsLaw.Article(provision), reason, work.Caller.Name, work.Today)];
            return null;
        }
        if (!ParsePersons(caseFile, choice.Persons, "responsible.").Try(out var persons, out var why))
            return why;
        if (choice.Alone)
        {
            (caseFile.Party, caseFile.EnterpriseId) = (persons[0], null);
            CopyViolations(caseFile, ListLiableViolations(caseFile));
        }
        foreach (var other in await CreateCases(caseFile, persons.Skip(choice.Alone ? 1 : 0), caseFile.Filing.Reason, work.Cancellation))
            work.Create(other, "propose-filing", "提请对责任人员立案", new { from = caseFile.Id }).LinkTo($"/cases/{other.Id}");
        return null;
    }

    /// <summary>Opens the persons' cases after the filing, from the case page.</summary>
    public async Task<Refusal?> OpenLater(CaseWork work, IReadOnlyList<ResponsibleInput> typed, string reason)
    {
        if (!ParsePersons(work.Case, typed, "").Try(out var persons, out var why))
            return why;
        if (ListLiableViolations(work.Case).Select(one => law.CheckLimitation(one)).OfType<Refusal>().FirstOrDefault() is { } lapsed)
            return lapsed;
        var running = await db.Set<Case>()
            .AsNoTracking()
            .Where(each => each.FirmCaseId == work.Case.Id && each.State != CaseState.NotFiled && each.State != CaseState.FilingRevoked)
            .ToListAsync(work.Cancellation);
        if (persons.Find(one => running.Append(work.Case).Any(each => each.Party.IsSamePerson(one))) is { } duplicate)
            return Refusal.OfField("act-twice", "persons", $"{duplicate.Name}已因这一违法行为另案处理，不得给予两次以上罚款（行政处罚法第二十九条）。");
        foreach (var other in await CreateCases(work.Case, persons, reason, work.Cancellation))
            work.CreateCase(other, "提请对责任人员立案");
        return null;
    }

    /// <summary>The provisions that fine responsible persons: that of the chosen tier or, before a choice, those of all candidate tiers.</summary>
    public IReadOnlyList<LawCandidate> ListPersonProvisions(Violation one) =>
        [
            .. (
                one.Law is { } basis ? [basis.Chosen with { Tier = law.GetTier(one, db.Today) }] : law.ListCandidates(one.CauseCode, one.ActTo, db.Today)
            ).Where(each => law.FinesPersons(each, one, db.Today)),
        ];

    /// <summary>Whether a case can begin cases against responsible persons.</summary>
    public bool CanOpenCases(Case caseFile) =>
        caseFile is { FirmCaseId: null, Daily: null, OnTheSpot: false, Party: not { Form: PartyForm.NaturalPerson, Post: null } }
        && ListLiableViolations(caseFile).Count > 0;

    // The violations for which persons are fined.
    private List<Violation> ListLiableViolations(Case caseFile) =>
        caseFile.Party.Post is not null ? [.. caseFile.Violations()] : [.. caseFile.Violations().Where(one => ListPersonProvisions(one).Count > 0)];

    private Outcome<List<Party>> ParsePersons(Case caseFile, IReadOnlyList<ResponsibleInput> typed, string prefix)
    {
        if (typed.Count is 0 or > MaxPersons)
            return Refusal.OfField("no-responsible", $"{prefix}persons", $"请填写责任人员，一次最多{MaxPersons}人。");
        if (ListLiableViolations(caseFile).Count == 0)
            return Refusal.OfField("no-persons-fine", $"{prefix}persons", "所选案由和档次的条文未规定对责任人员罚款，不能对责任人员立案。");
        if (caseFile.Party is { Kind: PartyKind.Person, Post: null, Form: not null })
            return Refusal.OfField("no-firm", $"{prefix}persons", "当事人是自然人，没有单位的责任人员。如只处罚责任人员，当事人一栏请填写其所在的单位。");
        var persons = new List<Party>();
        foreach (var one in typed)
        {
            var field = $"{prefix}persons.{persons.Count}.";
            if (!one.Read(caseFile.Party.Post?.Firm ?? caseFile.Party.Name, field).Try(out var person, out var why))
                return why;
            if (persons.Exists(each => each.IsSamePerson(person)))
                return Refusal.OfField("act-twice", $"{field}name", $"{person.Name}重复填写。");
            if (
                caseFile.Party is { Form: PartyForm.IndividualBusiness } trader
                && UserInput.NameKey(trader.LegalRepresentative ?? "") == UserInput.NameKey(person.Name)
            )
                return Refusal.OfField("act-twice", $"{field}name", "个体工商户的罚款由经营者本人承担，不能再将其作为责任人员罚款（行政处罚法第二十九条）。");
            persons.Add(person);
        }
        return persons;
    }

    private async Task<List<Case>> CreateCases(Case caseFile, IEnumerable<Party> persons, string reason, CancellationToken ct)
    {
        var stored = await db.Set<CaseEvidence>().AsNoTracking().Where(each => each.CaseId == caseFile.Id && each.Excluded == null).ToListAsync(ct);
        var evidence = stored
            .Concat(db.Set<CaseEvidence>().Local.Where(each => each.CaseId == caseFile.Id && each.Excluded is null))
            .DistinctBy(each => each.Id);
        var pieces = evidence.Where(each => KeepInStep.IsShareable(caseFile, each)).OrderBy(each => each.Ordinal).ToList();
        var (liable, opened) = (ListLiableViolations(caseFile), new List<Case>());
        foreach (var person in persons)
        {
            var id = NewId.Make();
            var other = new Case
            {
                Id = id,
                FirmCaseId = caseFile.Id,
                Number = "",
                Title = "",
                Division = caseFile.Division,
                Agency = caseFile.Agency,
                Party = person,
                // A clue has only one case, so this case uses its own id as the clue id.
                ClueId = id,
                ClueNumber = caseFile.ClueNumber,
                ThreadId = caseFile.ThreadId,
                SourceCode = caseFile.SourceCode,
                InspectionId = caseFile.InspectionId,
                FoundOn = liable[0].FoundOn,
                Place = "",
                Facts = "",
                CauseCode = "",
                CauseName = "",
                Roles = [.. caseFile.Investigators.Select(officer => officer with { From = db.Today })],
                Filing = new(reason.Trim(), caseFile.Filing.Conditions, db.Caller.PersonId, db.Caller.Name, db.Now),
                MonitorReview = caseFile.MonitorReview,
                CreatedAt = db.Now,
            };
            CopyViolations(other, liable);
            db.Add(other);
            db.AddRange(pieces.Select((piece, at) => piece.CopyForOtherParty(caseFile.Party, id, at + 1, db.Now, db.Caller.Name)));
            await clocks.Start(new("case", id, other.Division), "case_filing", db.Today, paperId: null, lawOn: null, ct);
            other.RecordAction(db.Now, await clocks.FindRunning(id, ct));
            caseFile.Linked = [.. caseFile.Linked, new(id, person.Name, person.Post!.Position)];
            opened.Add(other);
        }
        return opened;
    }

    // Copies the firm's violations without basis and assessment, which are chosen in the person's own case.
    private static void CopyViolations(Case caseFile, List<Violation> violations)
    {
        caseFile.Further = [];
        foreach (var (at, one) in violations.Index())
            caseFile.SetViolation(one with { Number = at + 1, Law = null, Assessment = null });
        caseFile.Retitle();
    }
}
