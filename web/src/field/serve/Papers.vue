<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { shortText } from '@/ui/format'
import { linked } from '../site/trips'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { carried, refreshPapers, takeAlong, toServe, unsent } from './carried'
import { taken } from './delivery'
import ServedState from './ServedState.vue'
import { wording } from './wording'

/** Lists the papers that the officer carries and the papers already served. */
const { busy, run } = useBusy()
const searchText = ref('')
const matchingPapers = computed(() => toServe.value.filter(one => `${one.owner.party} ${one.title} ${one.number}`.includes(searchText.value.trim())))
const carriedPapers = computed(() => matchingPapers.value.filter(one => one.sheet))
const otherPapers = computed(() => matchingPapers.value.filter(one => !one.sheet))
const servedIds = computed(() => [...new Set([...unsent.value, ...taken.now.value.slice(0, 10)].map(one => one.about))])
onMounted(() => { if (linked()) refreshPapers().catch(() => {}) })
</script>

<template>
  <Screen title="送达文书" back="/">
    <div class="pad">
      <label v-if="toServe.length > 8" class="field">查找当事人或文号<input v-model="searchText" type="search"></label>
      <h3>手机中有 {{ carriedPapers.length }} 份待送达</h3>
      <p class="hint">请携带盖章的纸质件，回证在手机上签署。{{ carried.now.value.at ? `${shortText(carried.now.value.at)} 更新。` : '' }}</p>
      <div v-if="carriedPapers.length" class="rows card">
        <RouterLink v-for="one in carriedPapers" :key="one.id" :to="`/serve/${one.id}`" class="row">
          <span class="grow"><b>{{ one.owner.party }}</b><span class="hint">{{ one.title }} {{ one.number }}</span></span><Icon name="next" :size="18" />
        </RouterLink>
      </div>
      <template v-if="otherPapers.length">
        <h3>同事的文书</h3>
        <div class="rows card">
          <p v-for="one in otherPapers" :key="one.id" class="row">
            <span class="grow"><b>{{ one.owner.party }}</b><span class="hint">{{ one.title }} {{ one.number }}</span></span>
            <button v-if="linked()" type="button" class="plain" :disabled="busy" @click="run(() => takeAlong(one.id))">带上</button>
            <span v-else class="hint">须联网</span>
          </p>
        </div>
      </template>
      <h3 v-if="servedIds.length">最近送达的</h3>
      <ServedState v-for="about in servedIds" :key="about" :about="about" />
      <p class="hint">{{ wording.now.value ? '责令改正的条文已存入手机：笔录封存后可当场制作。' : '责令改正的条文尚未下载，请联网后打开一次。' }}</p>
    </div>
  </Screen>
</template>
