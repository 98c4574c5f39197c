<script setup lang="ts">
import { shallowRef } from 'vue'
import { useBusy } from '@/ui/feedback'
import BundleResult from './BundleResult.vue'
import { checkBundle, fetchBundle, fetchKeys, type BundleReport } from './check'

/** Verifies the entries of one object: fetches its bundle and computes the proofs in the browser, not on the server. */
const props = defineProps<{ objectType: string, objectId: string }>()

const { busy, run } = useBusy()
const report = shallowRef<BundleReport>()

async function check() {
  report.value = await run(async () => checkBundle(await fetchBundle(props.objectType, props.objectId), await fetchKeys()))
}
</script>

<template>
  <section>
    <el-button :loading="busy" @click="check">在浏览器中核验该对象</el-button>
    <p class="hint">获取该对象的证据包，由浏览器自行核对内容、包含证明和签名。</p>
    <BundleResult v-if="report" :report="report" />
  </section>
</template>
