using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>Holds the claim that a party cannot be found against the papers that it has received.</summary>
internal static class Whereabouts
{
    /// <summary>The rule for the Beijing day on which the party was last sought in vain.</summary>
    public static readonly Rule<(CaseWork Work, DateOnly? TriedOn)> NotReachedSince = new(
        "party-reachable",
        "查找或送达未果以后，当事人没有再收到过文书",
        "",
        async it =>
            await FindLastService(it.Work) is { Method: not ServiceMethod.PublicNotice } last && last.ReceivedOn >= it.TriedOn
                ? $"{BeijingTime.InChinese(last.ReceivedOn)}还以{ServiceProof.WordOf(last.Method)}的方式向当事人送达过文书，不能认定下落不明或无法送达。请先按该方式联系或送达。"
                : null
    )
    {
        Field = "triedOn",
    };

    public static async Task<Service?> FindLastService(CaseWork work)
    {
        var owners = work.Case.ListOwnerIds();
        var papers = await work.Db.Set<Paper>().AsNoTracking().Where(paper => owners.Contains(paper.OwnerId) && paper.ForParty).ToListAsync(work.Cancellation);
        return papers.Where(paper => paper.GoesToParty()).Select(paper => paper.Service).OfType<Service>().MaxBy(service => service.ReceivedOn);
    }
}
