// Lets a script's own function come before the aliases of Replacing.ps1, as it comes before Microsoft's commands.
// It is not written in PowerShell, because it runs for every command. Item.cs has the "using" lines of both files.
namespace ClusterConsole
{
    public class OwnFunctions
    {
        public const string AliasDescription = "Set by Connect-ClusterConsole -ReplaceFailoverClusters";

        private EngineIntrinsics engine;
        private string[] replacedModules;

        // Lasts until the session ends, like the aliases. What others do after each lookup is kept.
        public static void Prefer(EngineIntrinsics engine, string[] replacedModules)
        {
            var present = engine.InvokeCommand.PostCommandLookupAction;
            if (present != null && Array.Exists(present.GetInvocationList(), one => one.Target is OwnFunctions)) return;
            var preference = new OwnFunctions { engine = engine, replacedModules = replacedModules };
            engine.InvokeCommand.PostCommandLookupAction += preference.AfterLookup;
        }

        private void AfterLookup(object sender, CommandLookupEventArgs lookup)
        {
            var alias = lookup.Command as AliasInfo;
            if (alias == null || alias.Description != AliasDescription || alias.Name.Contains("\\")) return;
            var types = CommandTypes.Function | CommandTypes.Filter;
            // Unlike GetCommand, this imports no module
            foreach (var function in engine.InvokeCommand.GetCommands(alias.Name, types, false))
            {
                if (IsOwn(function.Module)) lookup.Command = function;
                return;
            }
        }

        // An imported function may reach a real cluster: Import-PSSession makes such functions.
        private bool IsOwn(PSModuleInfo module)
        {
            if (module == null) return true;
            return module == engine.SessionState.Module
                && !Array.Exists(replacedModules, name => name.Equals(module.Name, StringComparison.OrdinalIgnoreCase));
        }
    }
}
