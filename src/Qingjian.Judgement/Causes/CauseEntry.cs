namespace Qingjian.Judgement.Causes;

/// <summary>案由 as a law file writes it: one act, with every article that has punished it or punishes it.</summary>
/// <param name="Code">This project's V-code, or the code of a cause that the bureau added.</param>
/// <param name="Name">Chinese.</param>
/// <param name="Element">water, air, waste, noise, soil, eia, all, service, agri, radiation, sea, chemicals, climate or ecology.</param>
/// <param name="Bases">One for each law and item.</param>
public sealed record CauseEntry(string Code, string Name, string Element, IReadOnlyList<CauseBasis> Bases)
{
    /// <summary>A few words that distinguish the cause from similar ones.</summary>
    public string? Hint { get; init; }

    /// <summary>What officers call the cause. Words separated by a space must all appear in a text.</summary>
    public IReadOnlyList<string> Words { get; init; } = [];

    /// <summary>Typical facts in everyday words, from which the search learns.</summary>
    public IReadOnlyList<string> Told { get; init; } = [];

    /// <summary>What must be proved besides party, conduct, time and extent.</summary>
    public IReadOnlyList<ToProve> Proves { get; init; } = [];

    /// <summary>Titles for those of its acts that the titles of its bases do not describe.</summary>
    public IReadOnlyList<OtherTitle> Titles { get; init; } = [];

    /// <summary>The local documents that give the bureau the power, where an article leaves that to a local assignment.</summary>
    public IReadOnlyList<Assignment> Assignments { get; init; } = [];
}

/// <summary>职责分工: a document by which a government gives the ecology authority the power to punish a cause.</summary>
/// <param name="Document">Its title, number and clause, as a paper cites it.</param>
public sealed record Assignment(string Document)
{
    /// <summary>Six-digit code of the division in which the assignment applies.</summary>
    public string? Area { get; init; }

    /// <summary>First day on which the bureau has the power.</summary>
    public DateOnly? From { get; init; }

    /// <summary>The last such day; null while the basis is in force.</summary>
    public DateOnly? Until { get; init; }
}

/// <summary>The title of a case whose facts describe one of the other acts that an article punishes.</summary>
/// <param name="Title">As <see cref="CauseBasis.Title"/>.</param>
/// <param name="Words">The facts must contain one of these words.</param>
/// <param name="Unless">The facts must contain none of these words, which describe the act that the usual title names.</param>
public sealed record OtherTitle(string Title, IReadOnlyList<string> Words, IReadOnlyList<string> Unless)
{
    /// <summary>Whether it describes these facts.</summary>
    public bool Fits(string facts)
    {
        return Words.Any(IsInFacts) && !Unless.Any(IsInFacts);

        bool IsInFacts(string word) => facts.Contains(word, StringComparison.OrdinalIgnoreCase);
    }
}

/// <summary>The articles of one law on a cause.</summary>
/// <param name="Regime">code (生态环境法典), pre_code (a law that it repealed), regulation (other national law) or local.</param>
/// <param name="Penalty">处罚依据, as <see cref="Citation"/> reads it.</param>
/// <param name="Tiers">One for each range of fines; the first is the ordinary one.</param>
public sealed record CauseBasis(string Regime, string Penalty, IReadOnlyList<FineTier> Tiers)
{
    /// <summary>The <see cref="Successor"/> of an act for which the bureau no longer fines.</summary>
    public const string NoSuccessor = "none";

    /// <summary>The <see cref="Regime"/> of a regulation of a province or city.</summary>
    public const string Local = "local";

    /// <summary>Six-digit code of the division in which a local regulation holds; null for national law.</summary>
    public string? Area { get; init; }

    /// <summary>Tells bases of one regime apart. Bases of different regimes with the same item punish the same act.</summary>
    public string? Item { get; init; }

    /// <summary>What the item covers, Chinese.</summary>
    public string? ItemName { get; init; }

    /// <summary>The first day of acts to which the basis applies; null if that is long ago.</summary>
    public DateOnly? From { get; init; }

    /// <summary>The last such day; null while the basis is in force.</summary>
    public DateOnly? Until { get; init; }

    /// <summary>违反的条款; null where no article states the duty.</summary>
    public string? Duty { get; init; }

    /// <summary>What the party did, as the title of a case says it.</summary>
    public string? Title { get; init; }

    /// <summary>Where the act is now punished under another code or item: <c>V007</c>, <c>V040/plan</c>, or <see cref="NoSuccessor"/>.</summary>
    public string? Successor { get; init; }

    /// <summary>As <see cref="CauseEntry.Words"/>, for this item.</summary>
    public IReadOnlyList<string> Words { get; init; } = [];

    /// <summary>As <see cref="CauseEntry.Told"/>, for this item.</summary>
    public IReadOnlyList<string> Told { get; init; } = [];

    /// <summary>What the article requires the bureau to order, if that is not 责令改正.</summary>
    public string? Orders { get; init; }

    /// <summary>Whether a daily fine (按日连续处罚) may follow; null if unspecified.</summary>
    public bool? DailyFine { get; init; }

    /// <summary>Articles by which the case goes to the police for detention.</summary>
    public IReadOnlyList<DetentionGround> Detention { get; init; } = [];

    /// <summary>Such facts can be a crime.</summary>
    public bool Crime { get; init; }

    /// <summary>Who may impose it, where that is not every city or county bureau.</summary>
    public string? Authority { get; init; }

    /// <summary>Only the province, the ministry or a government may impose the penalty, as <see cref="Authority"/> says, and no city or county
    /// bureau.</summary>
    public bool HigherLevel { get; init; }

    /// <summary>A remark for the lawyer.</summary>
    public string? Note { get; init; }

    /// <summary>Identifies the basis within its cause: code, code/plan.</summary>
    public string Key() => Item is null ? Regime : $"{Regime}/{Item}";
}

/// <summary>证明要件: one element without which a cause is not proven.</summary>
/// <param name="Id">Stored cases name it by this.</param>
/// <param name="Name">Chinese.</param>
/// <param name="How">What usually proves it.</param>
public sealed record ToProve(string Id, string Name, string How)
{
    /// <summary>Sorts of evidence that count for it until the officers say otherwise.</summary>
    public IReadOnlyList<string> ShownBy { get; init; } = [];
}

/// <summary>An article that sends a case to the police for detention.</summary>
/// <param name="Article">As <see cref="Citation"/> reads it.</param>
public sealed record DetentionGround(string Article)
{
    /// <summary>What kind of condition it has; null without one.</summary>
    public Aggravation? If { get; init; }

    /// <summary>The condition in words.</summary>
    public string? When { get; init; }
}

/// <summary>A fining article that is in no cause, because the fine is not the ecology authority's.</summary>
/// <param name="Article">As <see cref="Citation"/> reads it.</param>
/// <param name="Why">Chinese.</param>
public sealed record LeftOutArticle(string Article, string Why);
