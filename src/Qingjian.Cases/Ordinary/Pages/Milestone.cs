using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>The end of a stage of the procedure.</summary>
/// <param name="Name">Of the stage.</param>
/// <param name="On">Beijing day; null while it is not reached.</param>
/// <param name="Undone">What became of its decision, e.g. 已撤销.</param>
internal sealed record Milestone(string Name, DateOnly? On, string? Undone = null)
{
    /// <summary>Those of a case in the order of the procedure. Of a round that was begun anew only what followed from its decision is left.</summary>
    public static IEnumerable<Milestone> Of(Case file, DateOnly? heardUntil, CaseNeeds needs, bool paid, DateOnly today)
    {
        if (file.FiledOn is null)
            return [new("立案审批", file.State == CaseState.Filing ? null : Day(file.Filing.DecidedAt))];
        var gone = file.Undone.FindAll(each => each.How != UndoneHow.HeldUnlawful);
        var revocation = file.Revocation();
        var earlier = gone.FindLastIndex(each => each.How != UndoneHow.Changed && !ReferenceEquals(each, revocation)) + 1;
        return
        [
            .. gone[..earlier].SelectMany(Former),
            // What an imported case had passed without a day that is known is not ahead of it.
            .. BeforeDecision(file, heardUntil, needs, today)
                .Where(each => each.On is not null || !(file.DecidedElsewhere() || (file.NotifiedElsewhere() && each.Name == "案件审查"))),
            .. gone[earlier..].SelectMany(Former),
            .. FromDecision(file, paid, today),
        ];
    }

    // As far as the decision had got when it fell.
    private static IEnumerable<Milestone> Former(UndoneDecision undone)
    {
        yield return new("原决定", undone.Decision.On, undone.Mark());
        if (undone.Decision.ReceivedOn is { } served)
            yield return new("送达", served);
        if (undone.Account is { Payments.Count: > 0 } account && account.Payments.Max(payment => payment.On) is var last)
            yield return new(
                account.Payments.Sum(each => each.Sum() - each.LateFee) < account.Dues.Sum(due => due.Amount) + account.Confiscated ? "部分缴款" : "缴款",
                last
            );
        if (undone.ClosedOn is { } closed)
            yield return new("原结案", closed);
        yield return new(undone.How.InChinese(), undone.On);
    }

    private static IEnumerable<Milestone> BeforeDecision(Case file, DateOnly? heardUntil, CaseNeeds needs, DateOnly today)
    {
        yield return new("调查取证", Day(file.Report?.At));
        // What the party hands in after the notice does not call for another review of the case.
        yield return new("案件审查", file.Notice is not null || file.Stands(file.Review) ? Day(file.Review?.At) : null);
        // Where no penalty is proposed there is nothing to give notice of.
        if (file.Notice is not null || file.Report?.Proposed.IsNone() != true)
        {
            yield return new("事先告知", file.Notice?.ReceivedOn);
            yield return new("陈述申辩", Heard(file, heardUntil, today));
        }
        if (file.Defence?.HearingAskedAt is not null || file.Hearing is not null)
            yield return new("听证", Day(file.Hearing is { RecordedAt: not null } held ? held.At : null));
        if (needs.LegalReview || file.State == CaseState.LegalReview || file.LegalReviewStands())
            yield return new("法制审核", file.LegalReviewStands() ? Day(file.LegalReview!.At) : null);
        if (needs.Discussion || file.State == CaseState.Collective || file.DiscussionStands())
            yield return new("集体讨论", file.DiscussionStands() ? Day(file.Discussion!.At) : null);
    }

    private static IEnumerable<Milestone> FromDecision(Case file, bool paid, DateOnly today)
    {
        if (file.Decision is { } decision)
        {
            yield return new("决定", decision.On, file.UndoingOf(decision.PaperId)?.Mark());
            yield return new("送达", decision.ReceivedOn);
            var last = file.Execution?.Payments.Max(payment => (DateOnly?)payment.On);
            // What was written off whole was never paid, and is not waited for.
            if (decision.Penalty is not { Fine: null, Confiscated: null } && !(paid && last is null))
                yield return new("缴款", paid ? last : null);
        }
        else if (file.State != CaseState.Closed && !CaseStateMachine.Closable.Contains(file.State))
        {
            yield return new("决定", null);
            yield break;
        }
        if (new FineBook([.. file.Undone.Select(each => each.Account).OfType<FineAccount>()], file.Refunds).On(today).ToRefund > Money.Zero)
            yield return new("退款", null);
        else if (file.Refunds is [.., var refund])
            yield return new("退款", refund.On);
        yield return new("结案", file.Closing?.On);
    }

    // The party was heard once it gave that up, or its time is over and what it said is answered.
    private static DateOnly? Heard(Case file, DateOnly? until, DateOnly today)
    {
        if (file.Notice?.ReceivedOn is null || file.Defence?.Unanswered == true)
            return null;
        if (Day(file.Defence?.WaivedAt) is { } waived)
            return waived;
        return until is { } last && last < today ? (Day(file.Defence?.AnsweredAt) is { } answered && answered > last ? answered : last) : null;
    }

    private static DateOnly? Day(DateTimeOffset? at) => at is { } moment ? BeijingTime.DayOf(moment) : null;
}
