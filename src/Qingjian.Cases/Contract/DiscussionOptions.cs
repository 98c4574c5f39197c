namespace Qingjian.Cases.Contract;

/// <summary>The penalty threshold from which a bureau's heads discuss a case collectively.</summary>
public enum DiscussionFrom
{
    /// <summary>Only where the law demands it.</summary>
    [Label("只按法定标准")]
    Law,

    /// <summary>Wherever a hearing has to be offered.</summary>
    [Label("达到听证标准的都讨论")]
    Hearing,

    /// <summary>From amounts that the bureau sets itself.</summary>
    [Label("按本局自定的数额")]
    Amounts,
}

/// <summary>Section <c>Discussion</c> of the settings.</summary>
public sealed class DiscussionOptions
{
    /// <summary>The rule that the bureau follows.</summary>
    public DiscussionFrom From { get; set; }

    /// <summary>The threshold in yuan for a citizen, used with <see cref="DiscussionFrom.Amounts"/>.</summary>
    public decimal? Person { get; set; }

    /// <summary>The threshold in yuan for a legal person or another organisation.</summary>
    public decimal? Organisation { get; set; }
}
