<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { useRoute } from 'vue-router'
import { shortText } from '@/ui/format'
import { linked } from '../site/trips'
import Screen from '../ui/Screen.vue'
import { store } from '../vault/store'
import { carried, isServed, refreshPapers } from './carried'
import Serve from './Serve.vue'
import ServedState from './ServedState.vue'

/** A paper that was issued in the office and taken along. */
const about = String(useRoute().params.paper)
const carriedPaper = computed(() => carried.now.value.papers.find(one => one.id === about))
const paper = computed(() => {
  if (!carriedPaper.value?.sheet) return undefined
  const { matter, party, form, representative, address } = carriedPaper.value.owner
  return { about, sheet: carriedPaper.value.sheet, matter, party, form, signer: representative ?? '', place: address }
})
onMounted(() => { if (linked()) refreshPapers().catch(() => {}) })

async function dropPaper() {
  await store.shelf.delete(`signing ${about}`)
  await carried.change(was => ({ ...was, papers: was.papers.filter(one => one.id !== about) }))
}
</script>

<template>
  <Serve v-if="paper && !isServed(about)" :paper="paper" back="/serve">
    <p v-if="carriedPaper?.gone" class="note bad">该文书已作废，或已有人登记送达。<button type="button" class="plain" @click="dropPaper">不再送达</button></p>
    <p v-else-if="!linked() && carried.now.value.at" class="hint">{{ shortText(carried.now.value.at) }} 联网时，该文书仍待送达。</p>
  </Serve>
  <Screen v-else title="当场送达" back="/serve">
    <div class="pad">
      <ServedState v-if="isServed(about)" :about="about" pictured />
      <p v-else class="note">手机中无该待送达文书，可能已作废，或已有人登记送达。</p>
    </div>
    <template #actions><RouterLink to="/serve" class="button filled">完成</RouterLink></template>
  </Screen>
</template>
