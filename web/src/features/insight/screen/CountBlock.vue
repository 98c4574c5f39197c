<script setup lang="ts">
import ScreenBlock from './ScreenBlock.vue'
import type { Tally } from './screen'
import TallyLink from './TallyLink.vue'
import type { Feed } from './useFeed'

/** Shows one count, and the part of that count that needs attention. */
defineProps<{ title: string, feed: Feed, tally?: Tally, note?: Tally, tone: string }>()
</script>

<template>
  <ScreenBlock :title="title" :feed="feed">
    <template v-if="tally && note">
      <p><TallyLink class="big" :tally="tally" /> <span class="quiet">{{ tally.unit }}</span></p>
      <p class="notes"><TallyLink :class="tone" :tally="note" says /></p>
    </template>
  </ScreenBlock>
</template>
