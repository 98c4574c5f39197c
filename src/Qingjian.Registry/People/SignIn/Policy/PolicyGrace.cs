namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>The period after which level 3 is enforced on an upgraded installation. The row is removed when a policy is saved after its end.</summary>
internal sealed class PolicyGrace
{
    public const int Days = 30;

    public string Id { get; init; } = KeptPolicy.Key;

    /// <summary>Null until somebody signs in after the upgrade, and always null in a demo city.</summary>
    public DateOnly? LevelThreeOn { get; set; }
}
