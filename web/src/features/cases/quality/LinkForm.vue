<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import FormDrawer from '@/ui/FormDrawer.vue'
import FormPage from '@/ui/FormPage.vue'
import type { CaseFileView } from '../ordinary/case'
import ElementTable from './ElementTable.vue'
import { linksOf } from './links'

/** 对应证据: the officers tick which evidence proves which element. */
const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const model = ref<{ links: Schemas['EvidenceLink'][] }>({ links: [] })
let openedVersion = 0
watch(open, now => { if (now) [openedVersion, model.value] = [props.file.case.version, { links: linksOf(props.file.elements) }] }, { immediate: true })

async function save() {
  await call('POST', `/api/cases/${props.file.case.id}/link-evidence`, { version: openedVersion, links: model.value.links })
  open.value = false
  emit('done')
}
</script>

<template>
  <FormDrawer v-slot="{ close }" v-model="open" title="对应证据" :width="1180">
    <FormPage v-model="model" name="" :save="save" class="wide" next="预先勾选的证据均已注明原因，以您保存的结果为准。各要件均有证据后，方可建议处罚。" @cancel="close">
      <ElementTable v-model="model.links" :file="file" editing />
    </FormPage>
  </FormDrawer>
</template>

<style scoped>
.wide.wide { max-width: none; }
</style>
