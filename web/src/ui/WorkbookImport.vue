<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import { upload } from '@/api/upload'
import CodeLink from './CodeLink.vue'
import { reportUploads } from './uploads'
import { plainText } from './format'

/** Imports a workbook as a draft and opens its page, or lists every error with its position in the workbook. */
const props = defineProps<{
  title: string
  /** Page of the list that the draft joins. */
  list: '/discretion-tables' | '/checklists'
  accept: string
  /** The draft opens in its editor. */
  edit?: boolean
  /** Heading of `parts`. */
  about: string
  /** Describes the parts of the workbook and what each contains. */
  parts: readonly (readonly string[])[]
}>()
const router = useRouter()
const input = ref<HTMLInputElement>()
const busy = ref(false)
reportUploads(computed(() => ({ going: Number(busy.value), failed: 0 })))
const failure = shallowRef<{ name: string, problem: Problem }>()

async function importFile() {
  const file = input.value?.files?.[0]
  if (!file) return
  [busy.value, failure.value] = [true, undefined]
  try {
    const request = { fileId: (await upload(file, file.name)).id, ...props.edit ? { edit: true } : {} }
    const { id } = await call('POST', `/api${props.list}`, request)
    await router.push(`${props.list}/${id}${props.edit ? '/edit' : ''}`)
  }
  catch (thrown) { failure.value = { name: file.name, problem: asProblem(thrown) } }
  finally {
    busy.value = false
    // Clears the input: a corrected file has the same name, and must count as a new choice.
    if (input.value) input.value.value = ''
  }
}
</script>

<template>
  <div class="card import in-column">
    <h1>{{ title }}</h1>
    <p><slot /></p>
    <p>
      <input ref="input" type="file" class="only-read" :accept="accept" tabindex="-1" aria-hidden="true" @change="importFile">
      <slot name="buttons" />
      <el-button type="primary" :loading="busy" @click="input?.click()">选择表格并导入</el-button>
    </p>
    <section v-if="failure" class="faults" role="alert">
      <p><b class="fault">{{ plainText(failure.name) }}：{{ failure.problem.message }}</b> <CodeLink :code="failure.problem.code" /></p>
      <dl>
        <template v-for="(faults, place) in failure.problem.errors" :key="place">
          <dt>{{ plainText(place) }}</dt><dd><p v-for="one in faults" :key="one">{{ plainText(one) }}</p></dd>
        </template>
      </dl>
    </section>
    <h2>{{ about }}</h2>
    <dl><template v-for="[name, what] in parts" :key="name"><dt>{{ name }}</dt><dd>{{ what }}</dd></template></dl>
  </div>
</template>

<style scoped>
.faults { padding: var(--gap-3); border-left: 3px solid var(--overdue); }
dl { display: grid; grid-template-columns: minmax(120px, 320px) 1fr; }
dt, dd { padding: 7px var(--gap-3) 7px 0; border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
</style>
