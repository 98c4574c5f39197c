using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Imports;

/// <summary>The sources that were registered when an import began, and which of them a row speaks of.</summary>
internal sealed class RegisteredSources
{
    private readonly ILookup<string?, Enterprise> byCode;
    private readonly ILookup<string, Enterprise> byName;
    private readonly HashSet<string> names;
    private readonly HashSet<string> visible;

    private RegisteredSources(List<Enterprise> mine, List<Enterprise> coded)
    {
        byCode = coded.ToLookup(e => e.CreditCode);
        byName = mine.Where(e => e.MergedInto is null).ToLookup(e => UserInput.NameKey(e.Name));
        names = [.. mine.Select(e => UserInput.NameKey(e.Name))];
        visible = [.. mine.Select(e => e.Id)];
    }

    public static async Task<RegisteredSources> Read(RegistryDb db, CancellationToken ct)
    {
        var (mine, area) = (await db.Enterprises.AsNoTracking().ToListAsync(ct), db.Caller.Division);
        var foreign = await db
            .Enterprises.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(e => e.CreditCode != null && !e.Division.StartsWith(area))
            .ToListAsync(ct);
        return new(mine, [.. mine.Where(e => e.CreditCode is not null), .. foreign]);
    }

    /// <summary>The plants of a credit code, in all areas.</summary>
    public IEnumerable<Enterprise> Of(string? code) => byCode[code];

    /// <summary>Whether a file of the caller's area bears the name, a merged one too.</summary>
    public bool Bears(string name) => names.Contains(UserInput.NameKey(name));

    /// <summary>The file that a row speaks of; null for a new one. Without a code the name decides. With one: the plant of this permit, of this name, the
    /// file of this name that has no code yet, or the one plant from which nothing tells the row apart.</summary>
    public Enterprise? Meant(EnterpriseForm typed)
    {
        var named = byName[UserInput.NameKey(typed.Name)].ToList();
        if (!CreditCode.Read(typed.CreditCode ?? "").Try(out var read, out _))
            return Only(named);
        var row = typed with { PermitNo = typed.PermitNo is null ? null : CodeText.Normalise(typed.PermitNo, out _) };
        var plants = byCode[read.Code.Value].Where(e => visible.Contains(e.Id)).ToList();
        return plants.Find(e => row.PermitNo is not null && e.PermitNo == row.PermitNo)
            // Of the same name and site, a plant has got a new permit.
            ?? Only(plants.FindAll(e => named.Contains(e) && (Plants.AreOne(e, row) || !Plants.LieApart(e, row))))
            ?? (Only(named) is { CreditCode: null } uncoded ? uncoded : Only(plants.FindAll(e => Plants.AreOne(e, row))));

        static Enterprise? Only(List<Enterprise> found) => found is [var one] ? one : null;
    }
}
