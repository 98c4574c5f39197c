using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Grids;

/// <summary>Answers other modules' queries about rounds.</summary>
internal sealed class PatrolQuestions(RegistryDb db) : IPatrols
{
    public Task<PatrolRound?> Find(string id, CancellationToken ct) =>
        db
            .Patrols.Where(p => p.Id == id)
            .Join(db.Grids, p => p.GridId, g => g.Id, (p, g) => new PatrolRound(p.Id, g.Id, g.Name, g.Division))
            .SingleOrDefaultAsync(ct);
}
