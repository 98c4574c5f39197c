namespace Qingjian.Registry.People.SignIn.Policy;

/// <summary>The period after which an upgraded installation is held to level 3. The row is removed when a policy is saved after its end.</summary>
internal sealed class PolicyGrace
{
    public const int Days = 30;

    public string Id { get; init; } = KeptPolicy.Key;

    /// <summary>Null until somebody signs in after the upgrade, and so for good in a demo city.</summary>
    public DateOnly? LevelThreeOn { get; set; }
}
