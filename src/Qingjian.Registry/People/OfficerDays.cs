using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.People;

/// <summary>Loads the records of the given officers once, and answers from them what hinders an officer on any of the given days.</summary>
internal sealed class OfficerDays(RegistryDb db, SignInDb signIn, IDivisions divisions, IAssignmentBars bars) : IOfficerDays
{
    public async Task<Func<string, string, DateOnly, Hindrance?>> LoadHindrances(
        IReadOnlyCollection<string> personIds,
        IReadOnlyCollection<DateOnly> days,
        CancellationToken ct
    )
    {
        List<string> ids = [.. personIds];
        var people = await db.People.IgnoreQueryFilters().AsNoTracking().Where(p => ids.Contains(p.Id)).ToDictionaryAsync(p => p.Id, ct);
        var units = await db.Organisations.IgnoreQueryFilters().AsNoTracking().ToDictionaryAsync(o => o.Id, ct);
        var certificates = await db.Certificates.IgnoreQueryFilters().AsNoTracking().Where(c => ids.Contains(c.PersonId)).ToListAsync(ct);
        var absences = await db.Absences.IgnoreQueryFilters().AsNoTracking().Where(a => ids.Contains(a.PersonId)).ToListAsync(ct);
        var accounts = await signIn.Accounts.Where(a => ids.Contains(a.PersonId)).Select(a => new { a.PersonId, a.Disabled }).ToListAsync(ct);
        var posts = await signIn.Posts.Where(p => ids.Contains(p.PersonId)).Select(p => new { p.PersonId, p.Until }).ToListAsync(ct);
        var (certificatesByPerson, absencesByPerson) = (certificates.ToLookup(c => c.PersonId), absences.ToLookup(a => a.PersonId));
        var (disabled, postEnds) = (accounts.ToLookup(a => a.PersonId, a => a.Disabled), posts.ToLookup(p => p.PersonId, p => p.Until));
        var barsByDay = new Dictionary<DateOnly, IReadOnlyDictionary<string, string>>();
        foreach (var day in days.Distinct())
            barsByDay[day] = await bars.FindBars(day, ids, ct);
        return FindHindrance;

        Hindrance? FindHindrance(string id, string division, DateOnly day)
        {
            if (!people.TryGetValue(id, out var person))
                return new(HindranceKind.Left, "抽中的人员已经不在人员名册中");
            if (person.LeftOn is { } left && day > left)
                return new(HindranceKind.Left, $"{person.Name}已于{BeijingTime.InChinese(left)}离岗");
            if ((disabled.Contains(id) && disabled[id].All(off => off)) || (postEnds.Contains(id) && postEnds[id].All(until => until < day)))
                return new(HindranceKind.Left, $"{person.Name}的账号已停用或岗位已结束");
            if (
                !EnforcementStanding
                    .Decide(person, units[person.OrganisationId], certificatesByPerson[id], day, division, divisions.NameOf, 0)
                    .Try(out _, out var why)
            )
                return why.Code switch
                {
                    "officer-foreign" => new(HindranceKind.Left, $"{person.Name}已调到{units[person.OrganisationId].ShortName}"),
                    "certificate-expired" => new(
                        HindranceKind.Certificate,
                        $"{person.Name}的执法证{BeijingTime.InChinese(certificatesByPerson[id].Max(c => c.ValidTo))}到期"
                    ),
                    _ => new Hindrance(HindranceKind.Certificate, $"{person.Name}没有有效的执法证"),
                };
            if (absencesByPerson[id].FirstOrDefault(a => a.From <= day && day <= a.Until) is { } absence)
                return new(HindranceKind.Leave, $"{person.Name}到{BeijingTime.InChinese(absence.Until)}不在岗");
            return barsByDay.GetValueOrDefault(day)?.GetValueOrDefault(id) is { } bar ? new(HindranceKind.Barred, $"{person.Name}{bar}") : null;
        }
    }
}
