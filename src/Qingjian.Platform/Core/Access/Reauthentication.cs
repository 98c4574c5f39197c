namespace Qingjian.Platform.Core.Access;

/// <summary>Metadata for an endpoint that makes its change only soon after a password or code was entered, so that a browser left open gives no rights. After
/// that time it answers 428 <c>confirm-wanted</c>.</summary>
public sealed class Reauthentication
{
    private Reauthentication() { }

    /// <summary>Reauthentication is required whatever the policy says; such a call is for browsers alone.</summary>
    public static Reauthentication Always { get; } = new();

    /// <summary>Where the sign-in policy of the installation requires reauthentication.</summary>
    public static Reauthentication ByPolicy { get; } = new();
}
