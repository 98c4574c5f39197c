using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

/// <summary>增加成员: adds a member, including anyone who has to review or approve while the case is sealed.</summary>
internal sealed class AddSpecialMember(CaseServices services, IOfficers officers) : SubProcedureAction<SpecialCase, AddSpecialMember.Request>(services)
{
    internal sealed record Request(long Version, [FormField("人员")] string PersonId, [FormField("分工", MaxLength = 60)] string Part) : IRequest;

    internal sealed record Candidate(string PersonId, string Name, string Post);

    public static void Map(RouteGroupBuilder specials) =>
        specials.MapGet("/{id}/candidates", ListCandidates).Requires(Permission.DecideCases).WithSummary("可以加入专案组的人员");

    protected override async Task<Refusal?> Guard(SpecialCase procedure, CaseWork work) => procedure.IsSealed ? await work.CheckNoStake() : null;

    protected override async Task<Refusal?> Execute(SpecialCase procedure, Request request, CaseWork work)
    {
        if (procedure.HasMember(request.PersonId))
            return Refusal.OfField("member-twice", "personId", "该人员已在专案组中。");
        if ((await officers.ListColleagues(procedure.Division, work.Cancellation)).FirstOrDefault(each => each.PersonId == request.PersonId) is not { } person)
            return Refusal.OfField("member-unknown", "personId", "请从本市在岗的人员中选择。");
        procedure.Members = [.. procedure.Members, new(person.PersonId, person.Name, request.Part.Trim())];
        await work.Reseal(procedure);
        work.AddHistory($"增加成员{person.Name}：{request.Part.Trim()}");
        return null;
    }

    private static async Task<Outcome<List<Candidate>>> ListCandidates(string id, MattersDb db, IOfficers officers, CancellationToken ct) =>
        await db.Set<SpecialCase>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } special
            ? (await officers.ListColleagues(special.Division, ct))
                .Where(person => !special.HasMember(person.PersonId))
                .Select(person => new Candidate(person.PersonId, person.Name, $"{person.Organisation.ShortName} {person.JobTitle}"))
                .ToList()
            : Refusal.NotFound;
}
