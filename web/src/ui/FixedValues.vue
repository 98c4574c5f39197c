<script setup lang="ts">
import { computed } from 'vue'
import FieldOrigin from './FieldOrigin.vue'
import { plainText } from './format'
import { choicesOf, type ShownField } from './formOptions'
import type { KnownValues } from './knownValues'

/** Lists the fields of a form whose values the action takes from the file. They are shown and not asked. */
const props = defineProps<{ fields: readonly ShownField[], known: KnownValues }>()
const origins = computed(() => new Map(props.fields.map(({ key }) => [props.known[key]!.origin, props.known[key]!.path])))

function textOf(field: ShownField) {
  const value = String(props.known[field.key]!.value)
  return choicesOf(field)?.find(([key]) => key === value)?.[1] ?? value
}
</script>

<template>
  <div class="fixed">
    <dl><template v-for="field in fields" :key="field.key"><dt>{{ field.label }}</dt><dd>{{ plainText(textOf(field)) }}</dd></template></dl>
    <FieldOrigin v-for="[origin, path] in origins" :key="origin" :origin="`以上各项${origin}，无需填写`" :path="path" />
  </div>
</template>

<style scoped>
.fixed { padding: var(--gap-3); background: var(--page); border-radius: var(--radius); }
dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 2px var(--gap-4); margin: 0 0 var(--gap-2); }
dd { color: var(--ink); }
</style>
