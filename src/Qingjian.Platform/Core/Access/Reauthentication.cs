namespace Qingjian.Platform.Core.Access;

/// <summary>On an endpoint that changes something only soon after a password or code was given, so that a browser left open gives no rights. Later it
/// answers 428 <c>confirm-wanted</c>.</summary>
public sealed class Reauthentication
{
    private Reauthentication() { }

    /// <summary>Whatever the policy says; such a call is for browsers alone.</summary>
    public static Reauthentication Always { get; } = new();

    /// <summary>Where the sign-in policy of the house asks for it.</summary>
    public static Reauthentication ByPolicy { get; } = new();
}
