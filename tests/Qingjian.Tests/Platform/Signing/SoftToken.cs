using System.Runtime.InteropServices;
using System.Text;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Keys;

namespace Qingjian.Tests.Platform.Signing;

/// <summary>A token of SoftHSM 2. Its module has one state for the whole process, so the tests that use it are in one class.</summary>
internal static class SoftToken
{
    public const string Module = "/usr/lib/softhsm/libsofthsm2.so";
    public const string Pin = "pin-471108";

    /// <summary>Makes the token "bureau" in the scene's folder "tokens", with a key and certificate under each of the labels "Rsa" and "EcdsaP256".</summary>
    public static async Task Make(SigningScene scene)
    {
        Directory.CreateDirectory(scene["tokens"]);
        await File.WriteAllTextAsync(scene["softhsm2.conf"], $"directories.tokendir = {scene["tokens"]}\nlog.level = ERROR\n");
        Configure(scene["softhsm2.conf"]);
        await scene.Run("softhsm2-util", $"--init-token --free --label bureau --pin {Pin} --so-pin 87654321");
        foreach (var algorithm in new[] { KeyAlgorithm.Rsa, KeyAlgorithm.EcdsaP256 })
        {
            var (key, named) = (StoredKey.Make(algorithm), $"--label {algorithm} --id 0{(int)algorithm} --pin {Pin}");
            scene.PutPem("token.key", "PRIVATE KEY", key.Pkcs8);
            scene.Put("token.cer", SigningScene.Issue(key.Public).GetEncoded());
            await scene.Run("softhsm2-util", $"--import token.key --token bureau {named}");
            await scene.Run("pkcs11-tool", $"--module {Module} --token-label bureau --write-object token.cer --type cert {named}");
        }
    }

    public static Task ChangePin(SigningScene scene, string from, string to) =>
        scene.Run("pkcs11-tool", $"--module {Module} --token-label bureau --change-pin --pin {from} --new-pin {to}");

    // Native code does not see the variables that .NET sets.
    public static void Configure(string path) => _ = SetVariable("SOFTHSM2_CONF\0"u8.ToArray(), Encoding.UTF8.GetBytes(path + "\0"), 1);

    [DllImport("libc", EntryPoint = "setenv")]
    private static extern int SetVariable(byte[] name, byte[] value, int overwrite);
}
