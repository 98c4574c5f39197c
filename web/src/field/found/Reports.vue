<script setup lang="ts">
import { shortText } from '@/ui/format'
import { online, signedOut } from '../link/link'
import { findPlace } from '../link/place'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import FoundButton from './FoundButton.vue'
import Sightings from './Sightings.vue'
import { area } from './surroundings'

/** The home page of a grid worker, who reports problems and never inspects. */
findPlace()
</script>

<template>
  <Screen>
    <div class="pad">
      <h2>看到问题，拍下来上报</h2>
      <RouterLink v-if="online && signedOut" to="/outbox" class="note">登录已过期，记下的还没有上报。点这里重新登录。</RouterLink>
      <p class="hint">没有信号也能记，有信号时打开本应用就会上报。不要进厂检查，那须由执法人员来做。</p>
      <Sightings open />
      <Sightings />
      <a v-if="online" href="/grids" class="plain">网格巡查：我的网格和该巡查的日期</a>
      <a v-if="online" href="/clues" class="plain">我报过的线索和办理结果</a>
      <p v-if="area" class="with-icon hint"><Icon name="check" />资料在手机里，{{ shortText(area.madeAt) }} 更新</p>
    </div>
    <template #actions><FoundButton class="filled" /></template>
  </Screen>
</template>
