// The base of all objects. Kinds.ps1 derives a class for each kind. C# 5, for Windows PowerShell 5.1.
// It is not written in PowerShell, because PowerShell turns every error of a script property into an empty value.
using System;
using System.Collections;
using System.Diagnostics;
using System.Dynamic;
using System.Linq.Expressions;
using System.Management.Automation;
using System.Management.Automation.Runspaces;

namespace ClusterConsole
{
    // The way from an object back to the module that made it. Read and Write return an ErrorRecord if they fail.
    public class Origin
    {
        public readonly Runspace Runspace = Runspace.DefaultRunspace;
        public string Console;  // the address of the present connection
        public bool ReplacesMicrosoft;  // then an unreadable property ends the script, not only its statement
        public ScriptBlock Read;
        public ScriptBlock Write;
        public ScriptBlock Warn;
        public readonly Hashtable Warned = new Hashtable();
    }

    internal static class Reader
    {
        // Whether the innermost running cmdlet is Select-Object, Format-Table, Export-Csv or the like.
        // They swallow a MethodException, which is the only one that Where-Object and ForEach-Object let through.
        public static bool MakesColumns()
        {
            string[] names = {
                "SelectObject", "SortObject", "GroupObject", "MeasureObject", "ExportCsv", "ExportClixml", "ConvertTo"
            };
            foreach (var frame in new StackTrace().GetFrames())
            {
                var type = frame.GetMethod() == null ? null : frame.GetMethod().DeclaringType;
                if (type == null) continue;
                if (type.Namespace == "Microsoft.PowerShell.Commands.Internal.Format") return true;
                if (!type.IsSubclassOf(typeof(Cmdlet))) continue;
                return Array.Exists(names, name => type.Name.StartsWith(name, StringComparison.Ordinal));
            }
            return false;
        }
    }

    // What the module remembers about an object.
    public class Memory
    {
        public readonly Hashtable Values = new Hashtable(StringComparer.OrdinalIgnoreCase);
        public DateTime ReadAt = DateTime.UtcNow;
        public string Name;
        public bool Follows;  // its properties change with the cluster
        public bool AcceptsOldData;
    }

    // Like the objects of FailoverClusters, it turns into its name, and equals it.
    public class Item : IDynamicMetaObjectProvider
    {
        private readonly Memory memory = new Memory();
        private Origin origin;
        private Item cluster;
        private string console;

        [Hidden] public string Kind { get; private set; }
        [Hidden] public string Key { get; private set; }  // the id in the API
        [Hidden] public object Data { get; set; }  // all that the server sent

        [Hidden]
        public void Initialize(Origin origin, string kind, Item cluster, string key, string name)
        {
            this.origin = origin;
            this.cluster = cluster;
            console = origin.Console;
            Kind = kind;
            Key = key;
            memory.Name = name;
        }

        [Hidden] public Memory Memory() { return memory; }

        public string Address()
        {
            if (console == origin.Console) return "clusters/" + Uri.EscapeDataString(Key);
            throw new MethodException("The object is from another console: " + console + ". Get it again.");
        }

        public override string ToString() { return memory.Name; }

        public override int GetHashCode() { return memory.Name.ToUpperInvariant().GetHashCode(); }

        public override bool Equals(object other)
        {
            var item = other as Item;
            return string.Equals(Convert.ToString(other), memory.Name, StringComparison.OrdinalIgnoreCase)
                && (item == null || Equals(item.cluster, cluster));
        }

        protected Item OwnCluster() { return cluster; }

        protected object Read(string property)
        {
            bool follows = memory.Follows && origin.Runspace == Runspace.DefaultRunspace;
            try
            {
                if (follows || !memory.Values.ContainsKey(property)) Call(origin.Read, property, null);
                return Checked(memory.Values[property]);
            }
            catch (MethodException error)
            {
                WarnOfEmptyColumn(property, error.Message);
                error.WasThrownFromThrowStatement = origin.ReplacesMicrosoft;
                throw;
            }
        }

        // An error would also end "Select-Object *". So an unknown value gives a warning, once for each property.
        private void WarnOfEmptyColumn(string property, string cause)
        {
            string column = Kind + "." + property;
            if (origin.Runspace != Runspace.DefaultRunspace || origin.Warned.ContainsKey(column)) return;
            if (!Reader.MakesColumns()) return;
            origin.Warned[column] = true;
            origin.Warn.InvokeReturnAsIs(property + " is left empty where it is unknown. " + cause);
        }

        protected void Write(string property, object value) { Call(origin.Write, property, value); }

        private void Call(ScriptBlock block, string property, object value)
        {
            if (origin.Runspace != Runspace.DefaultRunspace)
            {
                throw new MethodException(property + " of " + this + " is not available in another thread. "
                    + "Connect there, and get the object again.");
            }
            Checked(block.InvokeReturnAsIs(this, property, value));
        }

        // PowerShell lets a MethodException out of a getter, and swallows ordinary exceptions.
        private static object Checked(object value)
        {
            var wrapped = value as PSObject;
            if (wrapped != null && !(wrapped.BaseObject is PSCustomObject)) value = wrapped.BaseObject;
            if (value is ErrorRecord) throw new MethodException(value.ToString());
            return value;
        }

        // Microsoft's properties that the console does not have. They are no members, so that no export lists them.
        protected internal virtual string[] MissingNames() { return new string[0]; }

        internal object ReadMissing(string property)
        {
            var added = PSObject.AsPSObject(this).Properties[property];  // by Add-Member
            if (added != null) return added.Value;
            string text = "The console does not have the property " + property + ". Get-Member lists those it has.";
            if (!Reader.MakesColumns())
            {
                throw new MethodException(text) { WasThrownFromThrowStatement = origin.ReplacesMicrosoft };
            }
            WarnOfEmptyColumn(property, text);  // a calculated column swallows every exception
            throw new NotSupportedException(text);
        }

        DynamicMetaObject IDynamicMetaObjectProvider.GetMetaObject(Expression target)
        {
            return new MissingProperties(target, this);
        }
    }

    // PowerShell asks this before it looks for a member, and lets its exceptions through.
    internal class MissingProperties : DynamicMetaObject
    {
        public MissingProperties(Expression target, Item item) : base(target, BindingRestrictions.Empty, item) { }

        public override DynamicMetaObject BindGetMember(GetMemberBinder binder)
        {
            string property = Array.Find(((Item)Value).MissingNames(),
                name => string.Equals(name, binder.Name, StringComparison.OrdinalIgnoreCase));
            if (property == null) return base.BindGetMember(binder);
            Func<Item, object> read = item => item.ReadMissing(property);
            return new DynamicMetaObject(
                Expression.Invoke(Expression.Constant(read), Expression.Convert(Expression, typeof(Item))),
                BindingRestrictions.GetTypeRestriction(Expression, LimitType));
        }
    }
}
