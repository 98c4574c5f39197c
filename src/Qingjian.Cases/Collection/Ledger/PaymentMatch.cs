using System.Linq.Expressions;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;

namespace Qingjian.Cases.Collection.Ledger;

/// <summary>Finds the decision that each payment in a list is for, taking the earlier rows into account.</summary>
internal sealed class PaymentMatch(MattersDb db, IEnumerable<IPayable> kinds, CancellationToken ct)
{
    private readonly Dictionary<string, FineBook> books = [];

    /// <param name="Id">The case, or the penalty on the spot.</param>
    /// <param name="Kind">The handler that records its payments.</param>
    /// <param name="Party">Name of the party.</param>
    /// <param name="Account">Its account, including the payments in earlier rows of the list.</param>
    /// <param name="ByNumber">True if the payment names the decision, false if it was matched by party and amount.</param>
    internal sealed record MatchedDecision(string Id, IPayable Kind, string Party, FineAccount Account, bool ByNumber);

    /// <summary>Finds the single decision that matches, or why there is none. The code <c>payer</c> means that the payer's name is at fault.</summary>
    public async Task<Outcome<MatchedDecision>> Find(string number, string remark, string payer, DateOnly on, Money amount)
    {
        var text = number.Length > 0 ? DocumentNumber.Read(number) : remark;
        var serials = DecisionNumbers.SerialsIn(text).ToList();
        var named = (await ListCandidates(row => serials.Contains(row.Serial))).Where(each => DecisionNumbers.ContainsNumber(text, each.Number)).ToList();
        // 南环罚 is part of 洛南环罚.
        named.RemoveAll(each => named.Exists(other => other.Number != each.Number && other.Number.EndsWith(each.Number, StringComparison.Ordinal)));
        if (named.DistinctBy(each => each.Id).Count() > 1)
            return Refusal.Of("number", $"包含{string.Join('、', named.Select(each => each.Number))}等多份决定，请每份决定单独填写一行。");
        if (named is [var one, ..])
            return await MatchByNumber(one, payer);
        if (number.Length > 0 || DecisionNumbers.MentionsAnyNumber(remark))
            return Refusal.Of("number", $"管辖范围内没有文号为“{text}”、已经送达的罚款决定，请核对文号。");
        return payer.Length == 0 ? Refusal.Of("number", "请填写决定书文号，或缴款人。") : await MatchByParty(payer, on, amount);
    }

    /// <summary>Later rows see this payment as made.</summary>
    public void Count(MatchedDecision found, Payment payment)
    {
        var book = books[found.Id];
        books[found.Id] = book with { Accounts = [.. book.Accounts.SkipLast(1), found.Account with { Payments = [.. found.Account.Payments, payment] }] };
    }

    private async Task<Outcome<MatchedDecision>> MatchByNumber(Candidate named, string payer)
    {
        if (payer.Length > 0 && UserInput.NameKey(payer) != UserInput.NameKey(named.Party))
            return Refusal.Of("payer", $"{named.Number}的当事人是{named.Party}，不是“{payer}”。请核对文号；如确系代缴，请将缴款人留空。");
        var book = await LoadBook(named);
        // The number of a changed decision still matches the decision that replaced it.
        if (book.Accounts.SkipWhile(account => account.Number != named.Number).Any(account => account is { EndedOn: not null, Remains.Yuan: 0 }))
            return Refusal.Of("number", $"{named.Number}的罚款已经撤销，不能登记缴款。请核对；确已缴纳的应当退还。");
        return new MatchedDecision(named.Id, KindOf(named), named.Party, book.Accounts[^1], ByNumber: true);
    }

    private async Task<Outcome<MatchedDecision>> MatchByParty(string payer, DateOnly on, Money amount)
    {
        var key = UserInput.NameKey(payer);
        var (debtTexts, matches) = (new List<string>(), new List<MatchedDecision>());
        foreach (var each in await ListCandidates(row => row.PartyKey == key && row.Unsettled && row.UntilDay == FineStretch.Never))
        {
            if ((await LoadBook(each)).Accounts[^1] is not { EndedOn: null } account || on < account.From)
                continue;
            var unpaid = PaymentGuard.MaxPayable(account, on);
            if (unpaid.Total == Money.Zero)
                continue;
            debtTexts.Add($"{account.Number}尚欠 {unpaid.Total} 元");
            if (
                amount == unpaid.Total
                || amount == unpaid.Principal + unpaid.Confiscated
                || account.ListPayoffAmounts(on).Any(due => amount == due.Principal || amount == due.Total)
            )
                matches.Add(new(each.Id, KindOf(each), each.Party, account, ByNumber: false));
        }
        return matches is [var only] ? only
            : debtTexts.Count == 0 ? Refusal.Of("payer", $"管辖范围内没有“{payer}”未缴清的罚款，请核对名称，或填写决定书文号。")
            : Refusal.Of(
                "number",
                $"{(matches.Count == 0 ? "金额与各应缴数额均不相符" : "金额与多份决定均相符")}（{string.Join('；', debtTexts)}），请填写决定书文号。"
            );
    }

    private Task<List<Candidate>> ListCandidates(Expression<Func<FineStretch, bool>> fits) =>
        db.Set<FineStretch>().Where(fits).Select(row => new Candidate(row.AccountId, row.OnTheSpot, row.Number, row.Party)).Distinct().ToListAsync(ct);

    private async Task<FineBook> LoadBook(Candidate candidate) =>
        books.TryGetValue(candidate.Id, out var book) ? book : books[candidate.Id] = await KindOf(candidate).LoadBook(candidate.Id, ct);

    private IPayable KindOf(Candidate candidate) => kinds.Single(kind => kind.OnTheSpot == candidate.OnTheSpot);

    private sealed record Candidate(string Id, bool OnTheSpot, string Number, string Party);
}
